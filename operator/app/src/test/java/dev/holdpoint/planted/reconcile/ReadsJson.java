package dev.holdpoint.planted.reconcile;

/** Planted: who decides reads no JSON. */
public final class ReadsJson {
    public com.fasterxml.jackson.databind.JsonNode node;
}
