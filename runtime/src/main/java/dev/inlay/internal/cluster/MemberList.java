package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.placement.QualifiedTypes;
import dev.inlay.peer.PeerAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version of the member list, as one member reads it. Immutable.
 *
 * @param self the id of the reader
 * @param members by their ids
 */
record MemberList(String self, long version, Map<String, Entry> members) {

    /** @param text the description as it is stored */
    record Entry(String id, String text, MemberDescription description, Acknowledgement acknowledgement) {}

    static MemberList empty(String self) {
        return new MemberList(self, 0, Map.of());
    }

    /** The list that follows this one. Only descriptions that have changed are parsed. */
    MemberList next(MemberStore.Snapshot snapshot) {
        Map<String, Entry> read = new LinkedHashMap<>();
        for (MemberStore.Row row : snapshot.rows()) {
            Entry known = members.get(row.id());
            MemberDescription description = known != null && known.text().equals(row.description())
                    ? known.description()
                    : MemberDescription.parse(row.description());
            read.put(row.id(), new Entry(row.id(), row.description(), description, row.acknowledgement()));
        }
        return new MemberList(self, snapshot.version(), read);
    }

    @Nullable Entry own() {
        return members.get(self);
    }

    Stream<Entry> others() {
        return members.values().stream().filter(member -> !member.id().equals(self));
    }

    /** The other members of an application that have actor types, and whose ports are open and not about to close. */
    Stream<Entry> peers(AppIdentity app) {
        return others().filter(member -> {
            MemberDescription peer = member.description();
            return peer.app().equals(app)
                    && peer.isServing()
                    && peer.address() != null
                    && peer.allTypes().findAny().isPresent();
        });
    }

    /**
     * The types that members only withhold, so that one of them is about to host each.
     *
     * @param hosts the result of {@link #hosts} for this reader
     */
    Set<String> vacantTypes(AppIdentity reader, Map<String, Map<String, String>> hosts) {
        Set<String> vacant = new HashSet<>();
        for (Entry member : members.values()) {
            AppIdentity app = member.description().app();
            for (String type : member.description().withheld()) {
                Map<String, String> found = hosts.getOrDefault(type, Map.of());
                if (app.equals(reader)
                        ? !found.containsValue(app.appId())
                        : app.namespace().equals(reader.namespace())
                                && found.isEmpty()
                                && !hosts.containsKey(QualifiedTypes.of(app.appId(), type))) {
                    vacant.add(type);
                }
            }
        }
        return vacant;
    }

    /** Whether all others have applied this version or a later one. */
    boolean isKnownToAll(long since) {
        return others().allMatch(member -> member.acknowledgement().version() >= since);
    }

    /** Whether all others have applied the list, and run only their own actors. */
    boolean isSettled() {
        Acknowledgement done = new Acknowledgement(version, "");
        return others().allMatch(member -> member.acknowledgement().equals(done));
    }

    /**
     * The actors of an application that other members run although they do not belong to them; null while one of them has not told. An
     * actor of another application with the same type and id is a different one.
     */
    @Nullable Set<Map.Entry<String, String>> stillRunning(AppIdentity app) {
        Set<Map.Entry<String, String>> all = new HashSet<>();
        for (Entry other : others().toList()) {
            Set<Map.Entry<String, String>> actors = draining(other, app);
            if (actors == null) {
                return null;
            }
            all.addAll(actors);
        }
        return all;
    }

    /** The address of the member that has named an actor as one that it still runs; null if none has. */
    @Nullable PeerAddress drainingHost(AppIdentity app, Map.Entry<String, String> actor) {
        for (Entry other : others().toList()) {
            Set<Map.Entry<String, String>> actors = draining(other, app);
            if (actors != null && actors.contains(actor)) {
                return other.description().address();
            }
        }
        return null;
    }

    private @Nullable Set<Map.Entry<String, String>> draining(Entry member, AppIdentity app) {
        Acknowledgement acknowledgement = member.acknowledgement();
        if (acknowledgement.version() != version) {
            return null;
        }
        return member.description().app().equals(app) ? DrainingActors.read(acknowledgement.draining()) : Set.of();
    }

    /**
     * The app id of each host in the namespace of an application, by {@linkplain QualifiedTypes the name of the actor type} and address.
     * Applications do not share a type, because each has its own state and reminders.
     */
    Map<String, Map<String, String>> hosts(AppIdentity reader) {
        Map<String, Map<String, String>> hosts = new HashMap<>();
        hostsByTypeAndApplication(reader.namespace())
                .forEach((type, applications) -> applications.forEach((appId, own) -> {
                    boolean isDefault = applications.size() == 1 || appId.equals(reader.appId());
                    hosts.put(isDefault ? type : QualifiedTypes.of(appId, type), own);
                }));
        return hosts;
    }

    private Map<String, Map<String, Map<String, String>>> hostsByTypeAndApplication(String namespace) {
        Map<String, Map<String, Map<String, String>>> hosts = new HashMap<>();
        for (Entry member : members.values()) {
            MemberDescription host = member.description();
            PeerAddress address = host.address();
            String appId = host.app().appId();
            if (address != null && host.app().namespace().equals(namespace)) {
                host.actorTypes()
                        .forEach(type -> hosts.computeIfAbsent(type, first -> new HashMap<>())
                                .computeIfAbsent(appId, first -> new HashMap<>())
                                .put(address.toString(), appId));
            }
        }
        return hosts;
    }
}
