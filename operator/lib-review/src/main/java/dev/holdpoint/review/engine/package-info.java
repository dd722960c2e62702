/** Arguments, event streams, plan files and states of OpenTofu and Terraform. */
package dev.holdpoint.review.engine;
