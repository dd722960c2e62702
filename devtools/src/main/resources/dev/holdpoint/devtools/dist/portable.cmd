@echo off
rem Starts the Holdpoint CLI on this machine's Java 21 or newer. Add this folder to the PATH.
rem No path stands inside a block, because a ")" in it, as in "Program Files (x86)", would end the block.
setlocal DisableDelayedExpansion
call :locate
if not exist "%holdpoint_folder%\lib\holdpoint.jar" goto incomplete

set "holdpoint_java="
if not defined HOLDPOINT_JAVA_HOME goto search
set "holdpoint_try=%HOLDPOINT_JAVA_HOME:"=%\bin\java.exe"
call :use_java
if defined holdpoint_java goto run
>&2 echo holdpoint: HOLDPOINT_JAVA_HOME names no Java 21 or newer
exit /b 6

:search
if not defined JAVA_HOME goto on_path
set "holdpoint_try=%JAVA_HOME:"=%\bin\java.exe"
call :use_java
if defined holdpoint_java goto run

:on_path
rem Only the PATH is searched. A bare "java" would start a java.exe of the current folder first.
for %%F in (java.exe) do set "holdpoint_try=%%~$PATH:F"
if defined holdpoint_try call :use_java
if defined holdpoint_java goto run
>&2 echo holdpoint: no Java 21 or newer found; install one from https://adoptium.net, or name it in HOLDPOINT_JAVA_HOME
exit /b 6

:incomplete
>&2 echo holdpoint: lib\holdpoint.jar is missing; keep the unpacked archive together, and add its bin folder to the PATH
exit /b 6

:locate
rem Outside a subroutine, cmd reports the current folder for a batch file that was named in quotes.
for %%F in ("%~dp0..") do set "holdpoint_folder=%%~fF"
exit /b

:use_java
rem Takes holdpoint_try if it is new enough. The release file beside it answers faster than the program does.
if not exist "%holdpoint_try%" exit /b
set "holdpoint_version=0"
for %%F in ("%holdpoint_try%\..\..\release") do set "holdpoint_release=%%~fF"
if not exist "%holdpoint_release%" goto ask_java
for /f "usebackq tokens=1,2 delims==.-" %%A in ("%holdpoint_release%") do if "%%A"=="JAVA_VERSION" set holdpoint_version=%%B
set holdpoint_version=%holdpoint_version:"=%
goto compare

:ask_java
rem Prints a line such as: openjdk 21.0.4 2024-07-16. Java 8 has no such option.
for /f "usebackq tokens=1,2 delims=.- " %%A in (`call "%%holdpoint_try%%" --version 2^>nul ^<nul`) do for %%N in (openjdk java) do if "%%A"=="%%N" set "holdpoint_version=%%B"

:compare
if %holdpoint_version% GEQ 21 set "holdpoint_java=%holdpoint_try%"
exit /b

:run
rem Java passes quotes in a program's arguments intact only without "ambiguous commands".
"%holdpoint_java%" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmn16m -Xlog:disable -Djdk.lang.Process.allowAmbiguousCommands=false "-Dholdpoint.home=%holdpoint_folder%" -cp "%holdpoint_folder%\lib\holdpoint.jar" dev.holdpoint.app.main.Holdpoint %*
exit /b %ERRORLEVEL%
