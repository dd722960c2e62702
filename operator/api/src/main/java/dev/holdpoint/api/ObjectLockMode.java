package dev.holdpoint.api;

/** The S3 object lock mode of state copies. */
public enum ObjectLockMode {
    Compliance,
    Governance
}
