/** The input of the checks: the plan with its catalog facts, the policy in force, and indexes over both. */
package dev.holdpoint.core.verdict.input;
