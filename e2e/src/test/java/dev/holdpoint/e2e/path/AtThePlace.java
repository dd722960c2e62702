package dev.holdpoint.e2e.path;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scenarios that share the one {@link TestInstallation}, which has a plain Git server and no forge. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(PathExtension.class)
@interface AtThePlace {}
