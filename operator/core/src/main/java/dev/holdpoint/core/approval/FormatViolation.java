package dev.holdpoint.core.approval;

/**
 * Signals input that violates its format. It is checked and package-private: every public method of this package
 * catches it and returns a value, so hostile input cannot cause an exception in the caller. It has no stack trace,
 * because hostile input may come in bulk.
 */
final class FormatViolation extends Exception {
    private static final long serialVersionUID = 1L;

    FormatViolation(String reason) {
        super(reason, null, false, false);
    }
}
