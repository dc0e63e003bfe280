package dev.inlay.internal.contract;

/** The code of this instance would misread a stored value, so the work is left as it is. The message has the cause and the cure, and no stored value. */
public final class NotUnderstoodException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String reason;
    private final String cure;
    private final boolean isUnderstoodByPeer;
    private final boolean dropsOnly;

    NotUnderstoodException(String subject, String reason, String cure, boolean isUnderstoodByPeer, boolean dropsOnly) {
        super(
                "stored work of the " + subject + " waits, because " + reason + " (cure: " + cure + ")",
                null,
                false,
                false);
        this.reason = reason;
        this.cure = cure;
        this.isUnderstoodByPeer = isUnderstoodByPeer;
        this.dropsOnly = dropsOnly;
    }

    /** As a clause, such as {@code it has the field 'amount', which this code lacks}. */
    public String reason() {
        return reason;
    }

    public String cure() {
        return cure;
    }

    /** Whether another member that is running has code which reads the value. */
    public boolean isUnderstoodByPeer() {
        return isUnderstoodByPeer;
    }

    /** Whether this code reads the value correctly, except for fields or arguments that a newer version has added. */
    public boolean dropsOnly() {
        return dropsOnly;
    }
}
