/** Tests a run pod's connections for {@code holdpoint doctor --stack}. */
package dev.holdpoint.runner.check;
