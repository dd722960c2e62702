package dev.holdpoint.planted.core.verdict.catalog;

/** Planted: what is known of types may not know how two of them differ. */
public final class TypeThatDiffers {
    public dev.holdpoint.planted.core.verdict.attributes.DifferenceOfACase difference;
}
