/** Opens, replaces and withdraws the changes for unapplied commits on the base branch. */
package dev.holdpoint.controller.unapplied;
