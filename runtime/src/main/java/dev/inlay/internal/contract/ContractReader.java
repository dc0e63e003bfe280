package dev.inlay.internal.contract;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.VersionReading.Harm;
import dev.inlay.internal.contract.VersionReading.Misfit;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Decides whether the code of this instance may read the stored values of one {@link Declaration}. The caller still decodes them.
 *
 * <p>A value that carries the {@linkplain #stamp stamp} of this version costs a comparison of two texts. One without a stamp is parsed only if
 * another version in the history can have written something harmful. Thread-safe.
 */
public final class ContractReader {

    private static final byte[] ABSENT = {};

    private record Own(ContractEntry entry, String stamp) {}

    private final Declaration declaration;
    private final JsonCodec codec;
    private final Contracts contracts;
    private volatile @Nullable Own own;
    private volatile @Nullable Readings readings;

    ContractReader(Declaration declaration, JsonCodec codec, Contracts contracts) {
        this.declaration = declaration;
        this.codec = codec;
        this.contracts = contracts;
    }

    /** Made on first use, so that the thread which starts the application does not wait for the mapper. Two threads may each make it. */
    private Own own() {
        Own current = own;
        if (current == null) {
            ContractEntry entry = declaration.describe(contracts.shapes());
            current = new Own(entry, Stamp.of(entry));
            own = current;
        }
        return current;
    }

    ContractEntry entry() {
        return own().entry();
    }

    /** A short text to store beside the arguments or the value, which names this version and its parameters. */
    public String stamp() {
        return own().stamp();
    }

    /**
     * Emits the arguments in the order of this code's parameters, with no bytes for one that the call lacks. Fails with
     * {@link NotUnderstoodException}. Emits on the subscriber's thread, unless the history is being read.
     *
     * @param stamp null if the call has none; its arguments are then bound by their positions
     */
    public Mono<List<byte[]>> arguments(@Nullable String stamp, List<byte[]> stored) {
        return whenKnown(stamp, () -> argumentsNow(stamp, stored));
    }

    /** Gives each absent one of the {@link #arguments} what a new field would get. A mapper may refuse a null for a primitive. */
    public List<byte[]> withDefaults(List<byte[]> bound) {
        List<byte[]> all = new ArrayList<>(bound.size());
        for (int i = 0; i < bound.size(); i++) {
            all.add(
                    bound.get(i).length > 0
                            ? bound.get(i)
                            : defaultOf(declaration.parameters().get(i)));
        }
        return all;
    }

    private static byte[] defaultOf(Type type) {
        boolean isPrimitive = type instanceof Class<?> plain && plain.isPrimitive();
        return (!isPrimitive ? "null" : type == boolean.class ? "false" : "0").getBytes(StandardCharsets.UTF_8);
    }

    /** How many arguments a call with this stamp has, for a format that does not tell. That of this code if the stamp names no parameters. */
    public int argumentCount(String stamp) {
        int listed = Stamp.parameterCount(stamp);
        return listed > 0 ? listed : declaration.parameters().size();
    }

    /** Whether {@link #arguments} would succeed. Lists no wait, for a caller that has other code to try. */
    public Mono<Boolean> understands(String stamp, List<byte[]> stored) {
        ContractSlot slot = ContractSlot.NAMED_ARGUMENTS;
        return whenKnown(
                stamp, () -> reasonToWait(readings().of(slot, stamp), slot, stored, declaration.parameters()) == null);
    }

    /** As {@link #arguments}, for the result or the one value of the declaration. */
    public Mono<Void> value(@Nullable String stamp, byte[] json) {
        return whenKnown(stamp, () -> {
                    checkValueNow(stamp, json);
                    return true;
                })
                .then();
    }

    private <T> Mono<T> whenKnown(@Nullable String stamp, Supplier<T> read) {
        return Mono.defer(() -> {
            Mono<Void> loading = stamp().equals(stamp) ? null : contracts.loading(stamp);
            return loading == null ? Mono.just(read.get()) : loading.then(Mono.fromSupplier(read));
        });
    }

    /**
     * As {@link #arguments}, for code that cannot wait. It follows {@link Contracts#whenCurrent}.
     *
     * @throws NotUnderstoodException if the work must wait
     */
    public List<byte[]> argumentsNow(@Nullable String stamp, List<byte[]> stored) {
        if (stamp().equals(stamp)) {
            return byPosition(stored);
        }
        ContractSlot slot = stamp == null ? ContractSlot.POSITIONAL_ARGUMENTS : ContractSlot.NAMED_ARGUMENTS;
        List<VersionReading> candidates = readings().of(slot, stamp);
        check(candidates, slot, stored, declaration.parameters());
        return stamp == null ? byPosition(stored) : candidates.get(0).bind(stored);
    }

    /**
     * As {@link #value}, for code that cannot wait. It follows {@link Contracts#whenCurrent}.
     *
     * @throws NotUnderstoodException if the work must wait
     */
    public void checkValueNow(@Nullable String stamp, byte[] json) {
        Type type = declaration.value();
        if (type != null && json.length > 0 && !stamp().equals(stamp)) {
            List<VersionReading> candidates = readings().of(ContractSlot.VALUE, stamp);
            if (!candidates.isEmpty()) {
                check(candidates, ContractSlot.VALUE, List.of(json), List.of(type));
            }
        }
    }

    /** Whether no value without a stamp needs a check, because no known version can have written a harmful one. */
    public boolean readsAllValues() {
        return declaration.value() == null
                || (contracts.loading(null) == null
                        && readings().of(ContractSlot.VALUE, null).isEmpty());
    }

    /** As {@link #checkValueNow} without a stamp, but fields that a newer version has added are no reason to wait. */
    public void checkKnownFieldsNow(byte[] json) {
        Type type = declaration.value();
        if (type != null && json.length > 0) {
            List<VersionReading> candidates = readings().of(ContractSlot.VALUE, null).stream()
                    .map(VersionReading::ofKnownFields)
                    .toList();
            check(candidates, ContractSlot.VALUE, List.of(json), List.of(type));
        }
    }

    /** As {@link #checkKnownFieldsNow}, for a value that the caller will write again. Returns null if it has no newer fields. */
    public @Nullable NewerFields checkKeepingNewerFieldsNow(byte[] json) {
        Type type = declaration.value();
        List<VersionReading> candidates = readings().of(ContractSlot.VALUE, null);
        if (type == null || candidates.isEmpty()) {
            return null;
        }
        checkKnownFieldsNow(json);
        List<Difference> fields = candidates.stream()
                .flatMap(reading -> reading.newerFields().stream())
                .distinct()
                .toList();
        if (fields.isEmpty() || NewerFields.firstIn(json, fields, 0) == null) {
            return null;
        }
        return new NewerFields(fields, json, codec.encode(codec.decode(json, type), type), this::cannotKeep);
    }

    private void cannotKeep(Difference field) {
        String reason = field.problem() + " and cannot keep in an element that it has changed or moved";
        String cure = "deploy the newer version, which has stored it; " + field.cure();
        NotUnderstoodException refusal = new NotUnderstoodException(entry().key(), reason, cure, false, true);
        contracts.reports().waits(entry(), refusal);
        throw refusal;
    }

    private List<byte[]> byPosition(List<byte[]> stored) {
        int count = declaration.parameters().size();
        if (stored.size() >= count) {
            return stored.subList(0, count);
        }
        List<byte[]> padded = new ArrayList<>(stored);
        while (padded.size() < count) {
            padded.add(ABSENT);
        }
        return padded;
    }

    private Readings readings() {
        ContractHistory history = contracts.history();
        Readings current = readings;
        if (current == null || !current.isOf(history)) {
            current = new Readings(history, entry());
            readings = current;
        }
        return current;
    }

    private void check(List<VersionReading> candidates, ContractSlot slot, List<byte[]> stored, List<Type> types) {
        NotUnderstoodException found = reasonToWait(candidates, slot, stored, types);
        if (found != null) {
            contracts.reports().waits(entry(), found);
            throw found;
        }
    }

    /** Of several, one for which a drop is not the only harm. */
    private @Nullable NotUnderstoodException reasonToWait(
            List<VersionReading> candidates, ContractSlot slot, List<byte[]> stored, List<Type> types) {
        NotUnderstoodException found = null;
        for (VersionReading reading : candidates) {
            Misfit misfit = reading.check(stored, values -> roundTrip(values, types));
            NotUnderstoodException wait = misfit == null ? null : judge(reading, slot, misfit);
            if (wait != null && (found == null || (found.dropsOnly() && !wait.dropsOnly()))) {
                found = wait;
            }
        }
        return found;
    }

    private @Nullable List<byte[]> roundTrip(List<byte[]> values, List<Type> types) {
        List<@Nullable Object> read = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            read.add(values.get(i).length == 0 ? null : codec.decode(values.get(i), types.get(i)));
        }
        List<byte[]> written = new ArrayList<>();
        try {
            for (int i = 0; i < values.size(); i++) {
                written.add(values.get(i).length == 0 ? ABSENT : codec.encode(read.get(i), types.get(i)));
            }
        } catch (CodecException unwritable) {
            return null;
        }
        return written;
    }

    /** Null if the value is read in spite of the misfit. */
    private @Nullable NotUnderstoodException judge(VersionReading reading, ContractSlot slot, Misfit misfit) {
        WorkKind kind = declaration.kind();
        Difference difference = misfit.difference();
        boolean hasPeer = hasPeerFor(reading.writer(), slot);
        String cure = hasPeer && reading.isNewer()
                ? "complete the deployment of the newer version, which is running"
                : cureFor(reading, difference);
        boolean isOptional = misfit.harm() == Harm.LOSS && kind.readsInPart();
        if (isOptional && (!hasPeer || kind.failsCalls())) {
            return null;
        }
        boolean dropsOnly = misfit.harm() == Harm.LOSS && difference.type() == Difference.Type.REMOVED;
        return new NotUnderstoodException(entry().key(), difference.problem(), cure, hasPeer, dropsOnly);
    }

    /** A peer that is older than the writer would miss a field as well, and give the work back. */
    private static String cureFor(VersionReading reading, Difference difference) {
        String rollForward = "deploy the newer version, which has stored it";
        if (!reading.isNewer()) {
            return difference.cure();
        }
        return switch (difference.type()) {
            case REMOVED -> rollForward + "; " + difference.cure();
            // An alias makes this a new version, which is then the latest.
            case ADDED ->
                rollForward + "; if the " + difference.noun()
                        + " was added again on purpose, annotate it with @JsonAlias(\"" + difference.name() + "\")";
            default -> rollForward;
        };
    }

    private boolean hasPeerFor(ContractEntry writer, ContractSlot slot) {
        List<ContractEntry> versions = Objects.requireNonNull(readings).versions();
        return versions.stream()
                .filter(version -> !version.fingerprint().equals(entry().fingerprint()) && contracts.isRunning(version))
                .anyMatch(version -> slot.compare(writer, version).stream()
                        .allMatch(difference -> difference.type() == Difference.Type.ADDED
                                && versions.indexOf(version) > versions.indexOf(writer)));
    }
}
