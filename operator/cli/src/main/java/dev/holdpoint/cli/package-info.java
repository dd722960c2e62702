/** Exit codes, errors and options that all commands share. Each subpackage has the commands of one subject. */
package dev.holdpoint.cli;
