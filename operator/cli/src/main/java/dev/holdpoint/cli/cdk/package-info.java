/** {@code holdpoint cdk export}: turns the output of {@code cdk synth} into a root module. */
package dev.holdpoint.cli.cdk;
