/** Forges behind the {@code Forge} port: their REST APIs over HTTPS. */
package dev.holdpoint.app.adapter.forge;
