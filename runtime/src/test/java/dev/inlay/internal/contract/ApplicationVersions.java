package dev.inlay.internal.contract;

import dev.inlay.codec.JsonCodec;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** The contracts of several instances of one application, with their history and their member list in memory. */
public final class ApplicationVersions implements ContractStore {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Map<Contracts, Member> members = new ConcurrentHashMap<>();
    private String document = "";

    private final class Member implements ContractMembers {

        volatile Set<String> announced = Set.of();
        volatile Consumer<Set<String>> listener = others -> {};

        @Override
        public Mono<Void> announce(Set<String> fingerprints, boolean isForAll) {
            announced = fingerprints;
            return Mono.empty();
        }

        @Override
        public void follow(Consumer<Set<String>> follower) {
            listener = follower;
        }
    }

    /** The contracts of a new instance, to which its code is declared before {@link #publish}. */
    public Contracts create() {
        Contracts contracts = new Contracts(this, JsonCodec.standard(), TimeSource.system());
        Member member = new Member();
        contracts.use(member);
        members.put(contracts, member);
        return contracts;
    }

    /** Returns when all instances know this one. */
    public void publish(Contracts instance) {
        instance.publish().block(LIMIT);
        tellMembers();
    }

    public void stop(Contracts instance) {
        members.remove(instance);
        instance.close();
        tellMembers();
    }

    private void tellMembers() {
        members.forEach((contracts, member) -> {
            member.listener.accept(members.values().stream()
                    .filter(other -> !other.equals(member))
                    .flatMap(other -> other.announced.stream())
                    .collect(Collectors.toSet()));
            contracts.whenCurrent(List.of()).block(LIMIT);
        });
    }

    @Override
    public synchronized Mono<String> read() {
        return Mono.just(document);
    }

    @Override
    public synchronized Mono<Boolean> replace(String expected, String replacement) {
        boolean isExpected = document.equals(expected);
        if (isExpected) {
            document = replacement;
        }
        return Mono.just(isExpected);
    }
}
