package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.internal.cluster.mailbox.CallMailbox;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.contract.ContractMembers;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.peer.ActorCallEncoding;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.MemberGate;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import reactor.core.publisher.Mono;

/** What a runtime gets from a cluster instead of from the control plane: identity, placement and name resolution. Thread-safe. */
public final class Cluster {

    private final String id = RandomIds.uuid();
    private final AppIdentity app;
    private final ClusterSettings settings;
    private final TimeSource time;
    private final ComponentHandle<ClusterStore> store;
    private final ClusterMember member;
    private final Mono<Void> joined = Mono.defer(this::joinOnce).cache();
    private final Mono<Void> left = Mono.defer(this::leaveOnce).cache();

    private volatile @Nullable Function<MailboxStore, CallMailbox.Settings> mailboxSettings;
    private volatile MemberKeys keys = _ -> Mono.empty();
    private volatile boolean defersKeys;
    private volatile Level stepLevel = Level.INFO;

    /** Connects to nothing yet. */
    public Cluster(ClusterSettings settings, AppIdentity app, ComponentHandle<ClusterStore> store, TimeSource time) {
        this.app = new AppIdentity(app.appId(), app.namespaceOrDefault());
        this.settings = settings;
        // Leases and certificates end by clocks that a test does not control.
        this.time = time.uncontrolled();
        this.store = store;
        this.member = new ClusterMember(id, app, settings.isClient(), joined, settings.lease(), 0, this.time);
        if (settings.keys() != null) {
            member.admission().useOwnKeys();
        }
    }

    /** Gets the keys, and becomes a member. Fails if the store does not become ready. */
    public Mono<Void> join() {
        return joined;
    }

    private Mono<Void> joinOnce() {
        return store.whenReady()
                .flatMap(ready -> Mono.when(defersKeys ? Mono.empty() : keys.start(ready), enableMailbox(ready))
                        .then(member.join(ready)));
    }

    private Mono<Void> enableMailbox(ClusterStore ready) {
        MailboxStore table = ready.mailbox();
        Function<MailboxStore, CallMailbox.Settings> ofTable = mailboxSettings;
        Calls calls = settings.calls();
        if (table == null || ofTable == null) {
            return calls == Calls.DATABASE
                    ? Mono.error(new IllegalStateException(
                            "calls through the database need PostgreSQL or MySQL as the store of the cluster"))
                    : Mono.empty();
        }
        return MailboxSetup.possibleCalls(calls, Mono.defer(table::createTable), time)
                .doOnNext(chosen -> member.mailbox().enable(chosen, () -> ofTable.apply(table)))
                .then();
    }

    /**
     * Lets the calls of actors go through the database where the settings ask for that. Must precede {@link #join}.
     *
     * @param network makes all other calls
     * @param local serves the calls that arrive through the database
     */
    public OutgoingActorCalls actorCalls(
            OutgoingActorCalls network, Supplier<IncomingActorCalls> local, ActorCallEncoding encoding) {
        mailboxSettings = table -> new CallMailbox.Settings(
                id, table, encoding.handler(app, local), encoding.maxMessageBytes(), member.takeoverTime());
        return new RoutedActorCalls(app.appId(), member.mailbox(), network, encoding.over(member.mailbox()));
    }

    /** What stands for the address of this instance if it needs no internal port; otherwise null. Follows {@link #join}. */
    public @Nullable PeerAddress addressWithoutPort() {
        return settings.calls() == Calls.DATABASE ? PortlessAddress.of(id) : null;
    }

    /** Refuses further calls through the database, and completes when those in progress have been answered. */
    public Mono<Void> drainCalls() {
        return Mono.defer(member.mailbox()::drain);
    }

    /** Lets {@link #join} do without the keys, so that a cluster without calls has no certificate authority. Must precede it. */
    public void deferKeys() {
        defersKeys = true;
    }

    /** Gets the deferred keys, and keeps them current. May be repeated only after a failure. */
    public Mono<Void> loadKeys() {
        return store.whenReady().flatMap(keys::start);
    }

    /**
     * See {@link PortDemand#start}. Must follow {@link #join}.
     *
     * @param isInvocable whether the instance accepts calls of other applications
     */
    public Mono<Void> openPortWhenNeeded(Mono<Void> opening, boolean isInvocable) {
        return member.openPortWhenNeeded(opening, isInvocable);
    }

    /** Sets the level of the lines that report the steps of joining. */
    public void logStepsAt(Level level) {
        stepLevel = level;
        member.logFirstListAt(level);
    }

    Level stepLevel() {
        return stepLevel;
    }

    /** The application's own keys; null if the members take theirs from the database. */
    public @Nullable ClusterKeys ownKeys() {
        return settings.keys();
    }

    /** Decides which callers the internal port accepts. */
    public MemberGate gate() {
        return member.admission();
    }

    public Placement placement() {
        return member.placement();
    }

    public NameResolver nameResolver() {
        return member.nameResolver();
    }

    /** Service invocation gets its addresses from a component instead of {@link #nameResolver}. */
    public void useOtherNameResolver() {
        member.admission().useNameResolver();
    }

    public RuleDirectory ruleDirectory() {
        return member.ruleDirectory();
    }

    public ContractMembers contracts() {
        return member.contracts();
    }

    /**
     * Connects the member to the network. Must precede {@link #join}.
     *
     * @param probe completes if the port of another member accepts connections
     * @param abort closes the connections to a member that is gone
     */
    public void use(MemberKeys memberKeys, Function<PeerAddress, Mono<Void>> probe, Consumer<PeerAddress> abort) {
        keys = memberKeys;
        member.onGone(abort);
        member.probeWith(probe);
    }

    /** Sets the listener for the actor types that this instance does not host, because it is not known to be connected with their hosts. */
    public void onWithheld(Consumer<Set<String>> listener) {
        member.onWithheld(listener);
    }

    /** Sets the listener for the moments at which the database may have lost writes. */
    void onRejoin(Runnable listener) {
        member.onRejoin(listener);
    }

    public ClusterStatus status() {
        return member.status();
    }

    /** Must be called while the store is open. Never fails. */
    public Mono<Void> leave() {
        return left;
    }

    private Mono<Void> leaveOnce() {
        keys.close();
        return member.leave();
    }
}
