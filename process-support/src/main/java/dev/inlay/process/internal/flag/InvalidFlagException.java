package dev.inlay.process.internal.flag;

/** The command line contains an unknown flag or an invalid value. */
public final class InvalidFlagException extends Exception {

    InvalidFlagException(String message) {
        super(message);
    }
}
