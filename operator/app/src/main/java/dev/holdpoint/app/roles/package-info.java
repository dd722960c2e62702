/** Connects the operator and the attestor to their adapters. */
package dev.holdpoint.app.roles;
