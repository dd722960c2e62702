/** The runs that the operator starts for changes and drift checks. */
package dev.holdpoint.controller.runs;
