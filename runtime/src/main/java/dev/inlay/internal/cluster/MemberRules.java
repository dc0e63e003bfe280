package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.peer.RuleDirectory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Mono;

/** Advertises routing rules in the member list. While the database is unavailable, the last list applies. Thread-safe. */
final class MemberRules implements RuleDirectory {

    private final Membership membership;
    private final AppIdentity app;

    private volatile Map<String, Set<String>> own = Map.of();
    private volatile Others others = new Others(List.of(), Map.of());

    private record Others(List<Map<String, Set<String>>> each, Map<String, Set<String>> union) {}

    MemberRules(Membership membership, AppIdentity app) {
        this.membership = membership;
        this.app = app;
    }

    Map<String, Set<String>> own() {
        return own;
    }

    void follow(MemberList list) {
        List<Map<String, Set<String>>> each = list.others()
                .map(MemberList.Entry::description)
                .filter(member -> member.app().equals(app))
                .map(MemberDescription::routingRules)
                .toList();
        Map<String, Set<String>> union = new HashMap<>();
        each.forEach(rules -> rules.forEach((key, matches) ->
                union.computeIfAbsent(key, first -> new HashSet<>()).addAll(matches)));
        others = new Others(each, union);
    }

    @Override
    public Mono<Void> advertise(Map<String, Set<String>> rules) {
        if (rules.equals(own)) {
            return Mono.empty();
        }
        own = rules;
        membership.refresh();
        // No wait among equal rules: a restart after a crash would wait for the eviction of the previous run.
        return others.each().stream().allMatch(rules::equals) ? Mono.empty() : membership.announce(true);
    }

    @Override
    public Map<String, Set<String>> ofOthers() {
        return others.union();
    }
}
