package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.contract.ContractMembers;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** Announces the contract of this instance in the member list. While the database is unavailable, the last list applies. Thread-safe. */
final class MemberContracts implements ContractMembers {

    private final Membership membership;
    private final AppIdentity app;
    private volatile Set<String> own = Set.of();
    private volatile Consumer<Set<String>> listener = fingerprints -> {};

    MemberContracts(Membership membership, AppIdentity app) {
        this.membership = membership;
        this.app = app;
    }

    Set<String> own() {
        return own;
    }

    void follow(MemberList list) {
        listener.accept(list.others()
                .map(MemberList.Entry::description)
                .filter(member -> member.app().equals(app))
                .flatMap(member -> member.contract().stream())
                .collect(Collectors.toUnmodifiableSet()));
    }

    @Override
    public void follow(Consumer<Set<String>> others) {
        listener = others;
    }

    @Override
    public Mono<Void> announce(Set<String> fingerprints, boolean isForAll) {
        own = Set.copyOf(fingerprints);
        membership.refresh();
        return isForAll ? membership.announce(true) : Mono.empty();
    }
}
