package dev.inlay.component.azureblobs.internal;

import com.azure.storage.blob.models.BlobRequestConditions;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.azure.internal.AzureFailure;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.state.TtlRefusal;
import dev.inlay.internal.text.Sha256;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Keeps each value in a blob. */
final class BlobStateStore implements StateStore {

    private static final String HASHED = "inlay-sha256/";

    /** Azure would read other text as a wildcard or a list. */
    private static final Pattern ETAG = Pattern.compile("\"?[0-9A-Za-z]+\"?");

    private static final Predicate<Throwable> CONFLICT =
            AzureFailure.withCode("ConditionNotMet", "BlobAlreadyExists", "BlobNotFound");

    private final Container container;
    private final boolean keepsPrefix;
    private final TtlRefusal ttlRefusal;

    private BlobStateStore(ComponentContext context) {
        container = new Container(context);
        keepsPrefix = context.isOf(context.type(), "v2");
        ttlRefusal = new TtlRefusal(context.displayName());
    }

    static Component of(ComponentContext context) {
        return new BlobStateStore(context);
    }

    /** Dapr's v1 puts all keys with several separators into one blob, so that they overwrite each other. These keep their whole name. */
    private String blob(String key) {
        String[] parts = key.split("\\|\\|", -1);
        String name = !keepsPrefix && parts.length == 2 ? parts[1] : key;
        return Container.isLegal(name) && !name.startsWith(HASHED) ? name : HASHED + Sha256.hex(name);
    }

    @Override
    public Mono<Void> init() {
        return container.init();
    }

    @Override
    public Mono<Void> ping() {
        return container.ping();
    }

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return container
                .get(blob(request.key()))
                .map(content -> new StoredValue(StateValue.raw(content.bytes()), quoted(content.etag())))
                .onErrorComplete(Container.NOT_FOUND);
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return AzureCalls.start(() -> {
                    ttlRefusal.check(request);
                    BlobRequestConditions conditions = matching(request.key(), request.etag());
                    if (conditions == null && request.concurrency() == Concurrency.FIRST_WRITE) {
                        conditions = new BlobRequestConditions().setIfNoneMatch("*");
                    }
                    return container.put(
                            blob(request.key()),
                            request.value().bytes(),
                            new BlobAttributes(request.metadata()),
                            conditions);
                })
                .onErrorMap(CONFLICT, error -> new EtagMismatchException(request.key(), request.etag(), null));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return AzureCalls.start(() -> request.etag() == null
                        ? container.deleteIfExists(blob(request.key()))
                        : container.delete(blob(request.key()), null, matching(request.key(), request.etag())))
                .onErrorMap(CONFLICT, error -> new EtagMismatchException(request.key(), request.etag(), null));
    }

    private static @Nullable BlobRequestConditions matching(String key, @Nullable String etag) {
        if (etag == null) {
            return null;
        }
        if (!ETAG.matcher(etag).matches()) {
            throw new EtagMismatchException(key, etag, null);
        }
        return new BlobRequestConditions().setIfMatch(quoted(etag));
    }

    /** The SDK removes the quotes that Dapr passes on. */
    private static String quoted(String etag) {
        return "\"" + etag.replace("\"", "") + "\"";
    }

    @Override
    public String address() {
        return container.address();
    }

    @Override
    public Mono<Void> close() {
        return container.close();
    }
}
