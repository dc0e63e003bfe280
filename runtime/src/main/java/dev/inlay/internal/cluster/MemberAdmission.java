package dev.inlay.internal.cluster;

import dev.inlay.internal.peer.MemberGate;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Keeps calls among the members of one database, although a copy of it lists the members of the original.
 *
 * <p>A member exchanges calls only with <em>confirmed</em> members: those that have acknowledged a version since it joined. The rows in a
 * copy never do. The caller checks this, too, so that a copy sends nothing to the addresses of the original.
 *
 * <p>Thread-safe, but {@link #follow} and {@link #forget} must not overlap.
 */
final class MemberAdmission implements MemberGate {

    private final String id;
    private final Membership membership;
    private final Duration maxWait;
    private final TimeSource time;

    private volatile View view = new View(Members.NONE, Members.NONE, Sinks.empty());
    private volatile boolean hasOwnKeys;
    private volatile boolean hasNameResolver;

    private final Set<String> confirmedIds = new HashSet<>();

    /** The first version that this member has read since it joined; 0 before. */
    private long joinedAt;

    /** @param outdated completes when there is a later view */
    private record View(Members listed, Members confirmed, Sinks.Empty<Void> outdated) {}

    private record Members(Set<String> ids, Set<PeerAddress> addresses) {

        static final Members NONE = new Members(Set.of(), Set.of());

        static Members of(MemberList list, Set<String> ids) {
            return new Members(
                    Set.copyOf(ids),
                    list.members().values().stream()
                            .filter(member -> ids.contains(member.id()))
                            .flatMap(member ->
                                    Stream.ofNullable(member.description().address()))
                            .collect(Collectors.toUnmodifiableSet()));
        }

        boolean hasCaller(@Nullable String id) {
            return id != null && ids.contains(id);
        }

        boolean hasAddress(PeerAddress address) {
            return addresses.contains(address);
        }
    }

    /** @param maxWait how long a call is held at most */
    MemberAdmission(String id, Membership membership, Duration maxWait, TimeSource time) {
        this.id = id;
        this.membership = membership;
        this.maxWait = maxWait;
        this.time = time;
    }

    /** The keys are not from the database, so applications outside the cluster may have them for service invocation. */
    void useOwnKeys() {
        hasOwnKeys = true;
    }

    /** The addresses for service invocation are not from the member list. */
    void useNameResolver() {
        hasNameResolver = true;
    }

    void follow(MemberList list) {
        if (joinedAt == 0) {
            joinedAt = list.version();
        }
        confirmedIds.retainAll(list.members().keySet());
        for (MemberList.Entry member : list.members().values()) {
            if (member.id().equals(id) || member.acknowledgement().version() >= joinedAt) {
                confirmedIds.add(member.id());
            }
        }
        publish(Members.of(list, list.members().keySet()), Members.of(list, confirmedIds));
    }

    /** The database may be another one now, so all members must be confirmed again. */
    void forget() {
        joinedAt = 0;
        confirmedIds.clear();
        publish(view.listed(), Members.NONE);
    }

    private void publish(Members listed, Members confirmed) {
        View previous = view;
        view = new View(listed, confirmed, Sinks.empty());
        previous.outdated().tryEmitEmpty();
    }

    @Override
    public @Nullable String callerId(boolean isActorCall) {
        return hasOwnKeys && hasNameResolver && !isActorCall ? null : id;
    }

    @Override
    public boolean mayCall(PeerAddress callee, boolean isActorCall) {
        return (hasNameResolver && !isActorCall) || view.confirmed().hasAddress(callee);
    }

    @Override
    public Mono<Boolean> awaitCallee(PeerAddress callee) {
        return limited(awaitConfirmation(members -> members.hasAddress(callee)));
    }

    @Override
    public boolean accepts(@Nullable String callerId, boolean isActorCall) {
        return view.confirmed().hasCaller(callerId) || (callerId == null && hasOwnKeys && !isActorCall);
    }

    @Override
    public Mono<Boolean> awaitCaller(@Nullable String callerId) {
        // Two rounds, because the first may have begun before the caller joined.
        return limited(membership
                .announce(false)
                .repeat(1, () -> !view.listed().hasCaller(callerId))
                .then(awaitConfirmation(members -> members.hasCaller(callerId))));
    }

    /** True when the member is confirmed, and false when it is not listed. */
    private Mono<Boolean> awaitConfirmation(Predicate<Members> hasMember) {
        Mono<Boolean> decision = Mono.defer(() -> {
            View current = view;
            boolean isConfirmed = hasMember.test(current.confirmed());
            return isConfirmed || !hasMember.test(current.listed())
                    ? Mono.just(isConfirmed)
                    : current.outdated().asMono().then(Mono.<Boolean>empty());
        });
        return decision.repeatWhenEmpty(outdated -> outdated);
    }

    private Mono<Boolean> limited(Mono<Boolean> decision) {
        return decision.timeout(maxWait, Mono.just(false), time.scheduler()).onErrorReturn(false);
    }
}
