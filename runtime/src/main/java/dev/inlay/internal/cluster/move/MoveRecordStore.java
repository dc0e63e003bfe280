package dev.inlay.internal.cluster.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.format.NewerFormatException;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Keeps the {@link MoveRecord} of an application as a document of the cluster. For one caller at a time. */
public final class MoveRecordStore {

    private final ClusterStore store;
    private final String name;

    /** As it was last read or written. */
    private volatile String known = "";

    public MoveRecordStore(ClusterStore store, AppIdentity app) {
        this.store = store;
        this.name = "move/" + app.namespaceOrDefault() + "/" + app.appId();
    }

    /** Fails with {@link DataLocationException} if the cluster may have only a part of the application's data. */
    public Mono<Void> requireNoMove() {
        return read().filter(record -> record.phase() == MoveRecord.Phase.MOVING)
                .flatMap(
                        record -> Mono.error(
                                new DataLocationException(
                                        "The move of this application's data from " + record.source()
                                                + " into the cluster is not complete, so no instance may use that data.",
                                        "Start again when the move has ended. If it was interrupted, first start the instance that has begun it.")));
    }

    /** Is also the key of the lock that the moving instance holds. */
    String name() {
        return name;
    }

    Mono<MoveRecord> read() {
        return Mono.defer(() -> store.document(name)).defaultIfEmpty("").map(text -> {
            known = text;
            return text.isEmpty() ? MoveRecord.NONE : decode(text.getBytes(UTF_8));
        });
    }

    private MoveRecord decode(byte[] json) {
        NewerFormatException.checkDocument(
                "the cluster's document '" + name + "'",
                JsonCodec.standard().decode(json, Object.class),
                MoveRecord.VERSION);
        return Objects.requireNonNull(JsonCodec.standard().decode(json, MoveRecord.class));
    }

    /** Fails with {@link MoveLock.LostException} if another instance has written it since the last call. */
    Mono<MoveRecord> write(MoveRecord next) {
        String text = new String(JsonCodec.standard().encode(next), UTF_8);
        return Mono.defer(() -> store.replaceDocument(name, known, text))
                .filter(text::equals)
                .switchIfEmpty(Mono.error(MoveLock.LostException::new))
                .doOnNext(stored -> known = stored)
                .thenReturn(next);
    }
}
