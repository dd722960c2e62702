/** Plans stacks on a schedule, and reports their drift. */
package dev.holdpoint.controller.drift;
