/** The parsers for documents inside strings, and the explanations of finding ids. */
package dev.holdpoint.review;
