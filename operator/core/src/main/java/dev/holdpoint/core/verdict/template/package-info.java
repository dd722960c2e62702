/** Predicts what CloudFormation does when a template or its parameters change. */
package dev.holdpoint.core.verdict.template;
