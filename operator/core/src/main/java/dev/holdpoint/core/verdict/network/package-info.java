/** Works out which addresses can reach a resource before and after a change. */
package dev.holdpoint.core.verdict.network;
