package dev.inlay.controlplane.scheduler;

import com.google.protobuf.ByteString;
import dev.inlay.component.AppIdentity;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rule sets of the connected instances, by application. Instances with equal rules share one copy. Not thread-safe. */
final class RuleRegistry {

    /** A connected instance. */
    interface Watcher {

        /** Receives the rule sets of its application that differ from its own, now and after each change. */
        void update(List<ByteString> others);
    }

    static final int MAX_RULE_SET = 64 << 10;
    static final int MAX_OF_APP = 256 << 10;

    /** About what the objects around a rule set take. */
    private static final int OVERHEAD = 512;

    /** The instances with one rule set. */
    private record Version(AppIdentity app, ByteString ruleSet, Set<Watcher> watchers) {}

    private final long maxBytes;
    private final Map<AppIdentity, List<Version>> apps = new HashMap<>();
    private final Map<Watcher, Version> watchers = new HashMap<>();
    private long bytes;

    /** @param maxBytes of all applications together */
    RuleRegistry(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Updates the other instances before this one, which then becomes ready.
     *
     * @throws StatusRuntimeException if the rule set exceeds a limit
     */
    void add(AppIdentity app, ByteString ruleSet, Watcher watcher) {
        Version version = versions(app).stream()
                .filter(known -> known.ruleSet().equals(ruleSet))
                .findFirst()
                .orElseGet(() -> addVersion(new Version(app, ruleSet, new HashSet<>())));
        version.watchers().add(watcher);
        watchers.put(watcher, version);
        watcher.update(others(version));
    }

    private Version addVersion(Version version) {
        long size = size(version);
        if (size > MAX_RULE_SET + OVERHEAD) {
            throw refusal(Status.INVALID_ARGUMENT, "an instance", MAX_RULE_SET);
        }
        if (size
                        + versions(version.app()).stream()
                                .mapToLong(RuleRegistry::size)
                                .sum()
                > MAX_OF_APP) {
            throw refusal(Status.RESOURCE_EXHAUSTED, "all versions of the application", MAX_OF_APP);
        }
        if (size + bytes > maxBytes) {
            throw refusal(Status.RESOURCE_EXHAUSTED, "all applications", maxBytes);
        }
        bytes += size;
        apps.computeIfAbsent(version.app(), first -> new ArrayList<>()).add(version);
        updateAll(version.app());
        return version;
    }

    private static StatusRuntimeException refusal(Status status, String owner, long limit) {
        return status.withDescription("the routing rules of " + owner + " exceed " + limit + " bytes")
                .asRuntimeException();
    }

    /** Ignores an unknown watcher. */
    void remove(Watcher watcher) {
        Version version = watchers.remove(watcher);
        if (version == null) {
            return;
        }
        version.watchers().remove(watcher);
        if (version.watchers().isEmpty()) {
            bytes -= size(version);
            List<Version> versions = versions(version.app());
            versions.remove(version);
            if (versions.isEmpty()) {
                apps.remove(version.app());
            }
            updateAll(version.app());
        }
    }

    private void updateAll(AppIdentity app) {
        for (Version version : versions(app)) {
            List<ByteString> others = others(version);
            version.watchers().forEach(watcher -> watcher.update(others));
        }
    }

    private List<ByteString> others(Version own) {
        return versions(own.app()).stream()
                .map(Version::ruleSet)
                .filter(ruleSet -> !ruleSet.equals(own.ruleSet()))
                .toList();
    }

    private List<Version> versions(AppIdentity app) {
        return apps.getOrDefault(app, List.of());
    }

    private static long size(Version version) {
        return (long) OVERHEAD
                + version.app().namespaceOrDefault().length()
                + version.app().appId().length()
                + version.ruleSet().size();
    }
}
