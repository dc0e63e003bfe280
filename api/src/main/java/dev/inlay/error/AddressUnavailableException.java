package dev.inlay.error;

import dev.inlay.internal.support.ErrorMessages;

/**
 * Thrown at startup if one of Inlay's servers cannot listen on its address, usually because another process uses the port. The message
 * names the server, the address, the reason and the fix.
 */
public final class AddressUnavailableException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final String purpose;
    private final String address;

    /**
     * Creates the exception.
     *
     * @param purpose the name of the server, as {@code the gRPC API}
     * @param address the host and port, or the path of the socket
     * @param cause the failure to bind the address
     */
    public AddressUnavailableException(String purpose, String address, Throwable cause) {
        super(
                purpose + " cannot listen on " + address + ": " + ErrorMessages.of(ErrorMessages.rootCause(cause))
                        + " (expected: an address of this machine that is not in use; port 0 selects any"
                        + " free one)",
                cause);
        this.purpose = purpose;
        this.address = address;
    }

    /** Returns the name of the server, such as {@code the gRPC API}. */
    public String purpose() {
        return purpose;
    }

    /** Returns the host and port, or the path of the socket, on which the server was to listen. */
    public String address() {
        return address;
    }

    /** Returns the reason that the operating system reported, such as {@code Address already in use}. */
    public String reason() {
        return getCause() == null ? "" : ErrorMessages.of(ErrorMessages.rootCause(getCause()));
    }
}
