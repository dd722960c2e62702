/** Finds the secrets in a plan, and who can read an attribute. */
package dev.holdpoint.core.verdict.secrets;
