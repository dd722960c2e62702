package dev.holdpoint.api;

/** How a review shows an attribute that is sensitive only because jsonencode or yamlencode got a secret. */
public enum EncodedValues {
    Mask,
    Diff
}
