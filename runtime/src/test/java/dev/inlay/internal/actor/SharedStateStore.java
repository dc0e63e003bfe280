package dev.inlay.internal.actor;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A state store in memory that several runtimes can share. */
public final class SharedStateStore implements StateStore, ComponentFactory {

    private final Map<String, StoredValue> values = new ConcurrentHashMap<>();
    private long writes;
    private boolean isReplyLost;
    private @Nullable AtomicReference<Runnable> delayed;

    /** The next transaction is executed only when the result is called. */
    public Runnable delayNext() {
        AtomicReference<Runnable> transaction = new AtomicReference<>(() -> {});
        delayed = transaction;
        return () -> Objects.requireNonNull(transaction.get()).run();
    }

    /** The next transaction is executed, but its caller gets no reply. */
    public synchronized void loseNextReply() {
        isReplyLost = true;
    }

    /** The value of a key as text; null if there is none. */
    public @Nullable String text(String key) {
        StoredValue stored = values.get(key);
        return stored == null ? null : new String(stored.value().bytes(), StandardCharsets.UTF_8);
    }

    @Override
    public String type() {
        return "state.shared";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return this;
    }

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL);
    }

    @Override
    public boolean checksValues() {
        return true;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return Mono.fromSupplier(() -> values.get(request.key()));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return transact(List.of(request), List.of());
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return transact(List.of(request), List.of());
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        AtomicReference<Runnable> transaction = delayed;
        if (transaction != null) {
            delayed = null;
            return Mono.create(caller -> transaction.set(() -> {
                try {
                    execute(operations, expected);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }));
        }
        return Mono.fromCallable(() -> {
            execute(operations, expected);
            return null;
        });
    }

    private synchronized void execute(List<StoreOperation> operations, List<ExpectedValue> expected)
            throws IOException {
        for (ExpectedValue value : expected) {
            if (!value.matches(values.get(value.key()))) {
                throw new UnexpectedValueException(value);
            }
        }
        for (StoreOperation operation : operations) {
            StoredValue stored = values.get(operation.key());
            if (operation.etag() != null && (stored == null || !operation.etag().equals(stored.etag()))) {
                throw new EtagMismatchException(operation.key(), operation.etag(), null);
            }
        }
        for (StoreOperation operation : operations) {
            if (operation instanceof StoreSet set) {
                values.put(set.key(), new StoredValue(set.value(), String.valueOf(++writes)));
            } else {
                values.remove(operation.key());
            }
        }
        if (isReplyLost) {
            isReplyLost = false;
            throw new IOException("the reply is lost");
        }
    }
}
