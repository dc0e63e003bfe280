package dev.inlay.internal.cluster;

import dev.inlay.app.NoResponseException;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.internal.cluster.MemberList.Entry;
import dev.inlay.internal.cluster.mailbox.CallMailbox;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.peer.EncodedCalls;
import dev.inlay.internal.time.Handoff;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Decides which members this instance calls through the database, and keeps its {@link CallMailbox} in step with the member list. While no
 * member makes such calls, there is no mailbox, and no statement. Thread-safe.
 */
final class MemberMailbox implements EncodedCalls {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private static final Mono<Boolean> YES = Mono.just(true);
    private static final Mono<Boolean> NO = Mono.just(false);

    private final AppIdentity app;
    private final Membership membership;
    private final PeerProbes probes;
    private final TimeSource time;

    /** The ids of the members that calls go to through the database, or are about to. */
    private final Set<String> called = ConcurrentHashMap.newKeySet();

    /** The other members with which this instance can use the mailbox. */
    private volatile Map<PeerAddress, Partner> partners = Map.of();

    private volatile Set<PeerAddress> listedAddresses = Set.of();

    /** If so, a connection to a member that is not probed, such as one that stops or is gone, would probably hang. */
    private volatile boolean hasCalled;

    // Guarded by this.
    private @Nullable Supplier<CallMailbox.Settings> settings;
    private Calls calls = Calls.NETWORK;
    private String address = "";
    private @Nullable CallMailbox mailbox;
    private boolean isDraining;
    private boolean isClosed;
    private boolean hasExplained;

    /** As {@link CallMailbox#follow}; null until the member list has the address. */
    private @Nullable Map<String, Boolean> others;

    private record Partner(String id, String mailbox, Calls calls) {}

    MemberMailbox(AppIdentity app, Membership membership, PeerProbes probes, TimeSource time) {
        this.app = app;
        this.membership = membership;
        this.probes = probes;
        this.time = time;
    }

    /** Must precede the join. Without it, this instance has no mailbox. */
    synchronized void enable(Calls chosen, Supplier<CallMailbox.Settings> ofMailbox) {
        calls = chosen;
        settings = ofMailbox;
    }

    /** For the next description; null if this instance has no mailbox. */
    synchronized @Nullable MailboxOffer offer() {
        if (settings != null && (address.isEmpty() || !membership.hasLease())) {
            // The others may have evicted this instance, and then they ignore the old address.
            replace("this instance has lost its lease in the cluster");
        }
        return currentOffer();
    }

    private @Nullable MailboxOffer currentOffer() {
        boolean isCalling = !called.isEmpty() || (mailbox != null && mailbox.hasOpenCalls());
        return settings == null ? null : new MailboxOffer(calls, address, isCalling);
    }

    /** The database may have lost rows, or restored some. */
    synchronized void rejoin() {
        if (others != null) {
            replace("this instance was evicted, or the database has restarted, failed over or been restored");
        }
    }

    private void replace(String reason) {
        if (mailbox != null) {
            mailbox.abort(reason);
        }
        mailbox = null;
        others = null;
        address = RandomIds.uuid();
    }

    private synchronized void failed(String failedAddress, String reason) {
        if (failedAddress.equals(address) && !isClosed) {
            LOG.warn("The calls between this instance and others through the database have failed: {}", reason);
            replace(reason);
            membership.refresh();
        }
    }

    /** How this instance and another member of its application call each other. */
    synchronized Function<Entry, Calls> callsWith() {
        MailboxOffer own = currentOffer();
        return member -> MailboxOffer.between(own, member.description().mailbox());
    }

    /** What follows the cure for a fault of the network; empty if the store has no mailbox. */
    synchronized String cure() {
        return settings == null
                ? ""
                : "; or, without a network between the instances, set inlay.cluster.calls=database in all of them";
    }

    /** Applies a new version of the list. Must follow {@link PeerProbes#follow}. */
    synchronized void follow(MemberList list) {
        Function<Entry, Calls> ways = callsWith();
        List<Entry> members = list.others()
                .filter(member -> member.description().app().equals(app) && ways.apply(member) != Calls.NETWORK)
                // An earlier run may have the address of a member, and acknowledges nothing any more.
                .sorted(Comparator.comparingLong(
                        member -> member.acknowledgement().version()))
                .toList();
        Map<PeerAddress, Partner> byAddress = new HashMap<>();
        Map<String, Boolean> mailboxes = new HashMap<>();
        called.retainAll(list.members().keySet());
        for (Entry member : members) {
            MemberDescription description = member.description();
            MailboxOffer offer = Objects.requireNonNull(description.mailbox());
            Partner partner = new Partner(member.id(), offer.address(), ways.apply(member));
            mailboxes.put(offer.address(), offer.isCalling());
            if (description.address() != null) {
                byAddress.put(description.address(), partner);
            }
            if (partner.calls() == Calls.DATABASE
                    && description.allTypes().findAny().isPresent()) {
                called.add(member.id());
            }
        }
        Entry own = list.own();
        MailboxOffer listed = own == null ? null : own.description().mailbox();
        if (listed != null && listed.address().equals(address)) {
            others = mailboxes;
            if (mailbox != null) {
                mailbox.follow(mailboxes);
            } else if (mailboxes.containsValue(true)) {
                open();
            }
        }
        partners = byAddress;
        listedAddresses = list.others()
                .flatMap(member -> Stream.ofNullable(member.description().address()))
                .collect(Collectors.toSet());
    }

    /** Applies what the probes have found. The others then poll before there is a call, which would otherwise wait for their next renewal. */
    synchronized void followProbes() {
        Map<String, String> reasons = probes.bypassed();
        partners.forEach((peer, partner) -> {
            String reason = reasons.get(partner.id());
            if (reason != null) {
                called.add(partner.id());
                explain(peer, reason);
            } else if (partner.calls() == Calls.AUTO && probes.state(partner.id()) == PeerProbes.State.CONNECTED) {
                called.remove(partner.id());
            }
        });
    }

    private void explain(PeerAddress peer, String reason) {
        if (!hasExplained) {
            hasExplained = true;
            LOG.info(
                    "This instance cannot connect to {} ({}), so it calls the actors and workflows of such instances through the database."
                            + " Service invocation still needs a network. With inlay.cluster.calls=database, no port opens",
                    peer,
                    reason);
        }
    }

    /** Null while the member list lacks the address, and after the end. */
    private synchronized @Nullable CallMailbox open() {
        if (mailbox == null && others != null && settings != null && !isClosed) {
            String own = address;
            mailbox = new CallMailbox(own, settings.get(), reason -> failed(own, reason), time);
            if (isDraining) {
                mailbox.drain().subscribe();
            }
            mailbox.follow(others);
        }
        return mailbox;
    }

    /** Whether calls to a member go through the database, for reports. */
    boolean isCalling(String memberId) {
        return called.contains(memberId);
    }

    /** Whether calls to the member of this application at an address go through the database. May wait for the first probe. */
    Mono<Boolean> isUsedFor(PeerAddress callee) {
        Partner partner = partners.get(callee);
        if (partner == null) {
            return PortlessAddress.is(callee) || (hasCalled && !listedAddresses.contains(callee)) ? YES : NO;
        }
        return switch (partner.calls() == Calls.DATABASE ? PeerProbes.State.FAILING : probes.state(partner.id())) {
            case CONNECTED -> NO;
            case FAILING -> YES;
            case UNPROBED -> hasCalled || called.contains(partner.id()) ? YES : NO;
            case PENDING ->
                Handoff.fromCaller(probes.firstResult(partner.id()), time.detachedScheduler())
                        .then(Mono.defer(() -> isUsedFor(callee)));
        };
    }

    @Override
    public Mono<byte[]> call(PeerAddress callee, byte[] request) {
        return Mono.defer(() -> {
            Partner partner = partners.get(callee);
            return openFor(partner).call(Objects.requireNonNull(partner).mailbox(), request);
        });
    }

    @Override
    public Flux<byte[]> stream(PeerAddress callee, byte[] request) {
        return Flux.defer(() -> {
            Partner partner = partners.get(callee);
            return openFor(partner).stream(Objects.requireNonNull(partner).mailbox(), request);
        });
    }

    private CallMailbox openFor(@Nullable Partner partner) {
        CallMailbox open = partner == null ? null : open();
        if (partner == null || open == null) {
            throw new NoResponseException("the member list lacks the mailbox of one of the instances", false, null);
        }
        hasCalled = true;
        if (called.add(partner.id())) {
            membership.refresh();
        }
        return open;
    }

    /** As {@link CallMailbox#drain}. */
    synchronized Mono<Void> drain() {
        isDraining = true;
        return mailbox == null ? Mono.empty() : mailbox.drain();
    }

    /** Must precede the end of the membership. Never fails. */
    synchronized Mono<Void> close(Duration timeout) {
        isClosed = true;
        return mailbox == null ? Mono.empty() : mailbox.close().timeout(timeout, Mono.empty(), time.scheduler());
    }
}
