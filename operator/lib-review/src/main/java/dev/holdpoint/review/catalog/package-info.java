/** Reads the catalog of resource types. */
package dev.holdpoint.review.catalog;
