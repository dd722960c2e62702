/**
 * The controller, deployed as the operator. It creates branches, plans, previews and merges. It cannot approve, take a
 * lock or write the ledger.
 */
package dev.holdpoint.controller;
