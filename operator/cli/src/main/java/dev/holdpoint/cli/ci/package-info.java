/** Finds the CI files of a repository that run Terraform or react to Holdpoint's branches and tags, and words a filter for each. */
package dev.holdpoint.cli.ci;
