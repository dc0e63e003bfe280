package dev.inlay.internal.cluster;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.peer.PeerAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells the others about itself.
 *
 * @param app with the default namespace if it has none
 * @param address its internal port; null while that is not open
 * @param isServing whether it accepts calls of its app id; without an address, it opens its port when another application joins
 * @param actorTypes those that it hosts
 * @param routingRules as a {@link RuleDirectory} has them
 * @param candidacy null if it has no actor types
 * @param isClient whether it will never host actors
 * @param contract the fingerprints of what it stores and handles
 * @param instance its name in the history of jobs; empty while it starts, and for a client
 * @param mailbox null on a store without one
 */
record MemberDescription(
        AppIdentity app,
        @Nullable PeerAddress address,
        boolean isServing,
        Set<String> actorTypes,
        Map<String, Set<String>> routingRules,
        @Nullable Candidacy candidacy,
        boolean isClient,
        Set<String> contract,
        String instance,
        @Nullable MailboxOffer mailbox) {

    /**
     * What a member contributes to the {@link HostElection}.
     *
     * @param withheld the actor types that it has but does not host
     * @param reached the ids of members that it has connected to while they withheld types
     * @param unreachable the ids of the members that it cannot connect to
     */
    record Candidacy(Set<String> withheld, Set<String> reached, Set<String> unreachable) {}

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    Set<String> withheld() {
        return candidacy == null ? Set.of() : candidacy.withheld();
    }

    /** The types that it hosts or withholds. */
    Stream<String> allTypes() {
        return Stream.concat(actorTypes.stream(), withheld().stream());
    }

    boolean hasReached(String id) {
        return candidacy != null && candidacy.reached().contains(id);
    }

    boolean cannotReach(String id) {
        return candidacy != null && candidacy.unreachable().contains(id);
    }

    /** Equal descriptions have the same text. */
    String toJson() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("appId", app.appId());
        fields.put("namespace", app.namespace());
        if (address != null) {
            fields.put("address", address.toString());
        }
        fields.put("serving", isServing);
        fields.put("actorTypes", new TreeSet<>(actorTypes));
        if (!routingRules.isEmpty()) {
            Map<String, Set<String>> sorted = new TreeMap<>();
            routingRules.forEach((key, matches) -> sorted.put(key, new TreeSet<>(matches)));
            fields.put("routingRules", sorted);
        }
        if (candidacy != null) {
            fields.put("withheld", new TreeSet<>(candidacy.withheld()));
            fields.put("reached", new TreeSet<>(candidacy.reached()));
            fields.put("unreachable", new TreeSet<>(candidacy.unreachable()));
        }
        if (isClient) {
            fields.put("client", true);
        }
        if (!contract.isEmpty()) {
            fields.put("contract", new TreeSet<>(contract));
        }
        // Release b3e8a4e5 reads this field. Without it, its members would accept calls that name no member.
        fields.put("sendsId", true);
        if (!instance.isEmpty()) {
            fields.put("instance", instance);
        }
        if (mailbox != null) {
            fields.put("mailbox", mailbox.toDocument());
        }
        return new String(JsonCodec.standard().encode(fields), StandardCharsets.UTF_8);
    }

    /** Fails for a text that it does not understand: members that read the list differently would disagree about actors. */
    static MemberDescription parse(String json) {
        Object document = JsonCodec.standard().decode(json.getBytes(StandardCharsets.UTF_8), Object.class);
        NewerFormatException.checkDocument("a member of the cluster", document, VERSION);
        if (document instanceof Map<?, ?> fields
                && fields.get("appId") instanceof String appId
                && fields.get("namespace") instanceof String namespace
                && fields.get("actorTypes") instanceof List<?> types) {
            return new MemberDescription(
                    new AppIdentity(appId, namespace),
                    fields.get("address") instanceof String address ? PeerAddress.parse(address) : null,
                    Boolean.TRUE.equals(fields.get("serving")),
                    strings(types),
                    fields.get("routingRules") instanceof Map<?, ?> rules ? routingRules(rules) : Map.of(),
                    candidacy(fields),
                    Boolean.TRUE.equals(fields.get("client")),
                    fields.get("contract") instanceof List<?> contract ? strings(contract) : Set.of(),
                    fields.get("instance") instanceof String instance ? instance : "",
                    MailboxOffer.of(fields.get("mailbox")));
        }
        throw new IllegalArgumentException("the description of a member of the cluster cannot be read");
    }

    private static @Nullable Candidacy candidacy(Map<?, ?> fields) {
        return fields.get("withheld") instanceof List<?> withheld
                        && fields.get("reached") instanceof List<?> reached
                        && fields.get("unreachable") instanceof List<?> unreachable
                ? new Candidacy(strings(withheld), strings(reached), strings(unreachable))
                : null;
    }

    private static Map<String, Set<String>> routingRules(Map<?, ?> document) {
        Map<String, Set<String>> rules = new TreeMap<>();
        document.forEach((key, value) -> {
            if (value instanceof List<?> matches) {
                rules.put(String.valueOf(key), strings(matches));
            }
        });
        return rules;
    }

    private static Set<String> strings(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.toUnmodifiableSet());
    }
}
