package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.ClusterSettings.Calls;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells the others about its mailbox.
 *
 * @param calls with which members it uses the mailbox; does not change
 * @param address that of its current mailbox
 * @param isCalling whether it makes calls through the mailbox, for which the others must then poll
 */
record MailboxOffer(Calls calls, String address, boolean isCalling) {

    /**
     * How two members of one application call each other. {@link Calls#AUTO} uses the database if a connection fails. A member that has
     * chosen the network still uses the database with one that has no port, so that one rolling deployment can change the choice.
     */
    static Calls between(@Nullable MailboxOffer one, @Nullable MailboxOffer other) {
        if (one == null || other == null) {
            return Calls.NETWORK;
        } else if (one.calls == Calls.DATABASE || other.calls == Calls.DATABASE) {
            return Calls.DATABASE;
        }
        return one.calls == other.calls ? one.calls : Calls.NETWORK;
    }

    Map<String, Object> toDocument() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("calls", name(calls));
        fields.put("address", address);
        fields.put("calling", isCalling);
        return fields;
    }

    private static String name(Calls calls) {
        return calls.name().toLowerCase(Locale.ROOT);
    }

    /** Null if the document is none of {@link #toDocument}. */
    static @Nullable MailboxOffer of(@Nullable Object document) {
        if (!(document instanceof Map<?, ?> fields && fields.get("address") instanceof String address)) {
            return null;
        }
        return Stream.of(Calls.values())
                .filter(calls -> name(calls).equals(fields.get("calls")))
                .map(calls -> new MailboxOffer(calls, address, Boolean.TRUE.equals(fields.get("calling"))))
                .findFirst()
                .orElse(null);
    }
}
