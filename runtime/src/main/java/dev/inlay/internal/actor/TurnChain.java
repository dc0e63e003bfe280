package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.support.PercentEncoding;
import dev.inlay.message.MessageHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The turns that wait for a request, outermost first: the value of the header {@code Inlay-Actor-Turn}, as {@code
 * Cart/42;id,Order/7;id}. Each turn receives it with itself at the end, and passes it on with its own requests.
 *
 * <p>Dapr's {@code Dapr-Reentrancy-Id} cannot serve for this: calls with the same id run side by side in a reentrant actor.
 */
record TurnChain(List<Link> links) {

    static final String HEADER = "Inlay-Actor-Turn";

    static final TurnChain EMPTY = new TurnChain(List.of());

    /** Keeps the header well below the 8 KiB that common servers accept. Older turns are left out. */
    private static final int MAX_LENGTH = 2048;

    private static final int MAX_NAME_LENGTH = 64;

    /**
     * One turn.
     *
     * @param actor its actor, for messages only: percent-encoded, and shortened if it is long
     */
    record Link(String actor, String turnId) {}

    /** Reads the header. What is not in its format is ignored. */
    static TurnChain of(MessageHeaders headers) {
        String value = headers.first(HEADER);
        if (value == null || value.length() > MAX_LENGTH || !value.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            return EMPTY;
        }
        List<Link> links = new ArrayList<>();
        for (String link : value.split(",", -1)) {
            int separator = link.indexOf(';');
            if (separator > 0) {
                links.add(new Link(link.substring(0, separator), link.substring(separator + 1)));
            }
        }
        return new TurnChain(links);
    }

    /** An actor as the chain names it. */
    static String nameOf(ActorKey actor) {
        return shortened(actor.type()) + "/" + shortened(actor.id());
    }

    private static String shortened(String name) {
        String encoded = PercentEncoding.encodeSegment(name).replace(",", "%2C");
        return encoded.length() <= MAX_NAME_LENGTH ? encoded : encoded.substring(0, MAX_NAME_LENGTH) + "...";
    }

    /** Whether one of the turns may be of this actor. Long names are shortened, so it is not certain. */
    boolean names(ActorKey actor) {
        return !links.isEmpty() && links.stream().map(Link::actor).anyMatch(nameOf(actor)::equals);
    }

    /** The id of the turn that has made the request; null if it is not known. */
    @Nullable String lastTurnId() {
        return links.isEmpty() ? null : links.get(links.size() - 1).turnId();
    }

    /** The value of the header for a turn that these turns wait for. */
    String headerFor(String actor, String turnId) {
        String value = actor + ";" + turnId;
        for (int i = links.size() - 1; i >= 0; i--) {
            String longer = links.get(i).actor() + ";" + links.get(i).turnId() + "," + value;
            if (longer.length() > MAX_LENGTH) {
                break;
            }
            value = longer;
        }
        return value;
    }

    /** The actors from the turn at an index on, and the one that is called, as {@code A/1 -> B/1 -> A/1}. */
    String describe(int from, ActorKey called) {
        return links.stream().skip(from).map(link -> link.actor() + " -> ").collect(Collectors.joining())
                + nameOf(called);
    }
}
