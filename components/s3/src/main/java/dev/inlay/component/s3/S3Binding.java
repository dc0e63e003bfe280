package dev.inlay.component.s3;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Stores, reads, lists and deletes the objects of one bucket. Has no ping, because there is no call that every policy allows. */
final class S3Binding implements OutputBinding {

    private final S3Settings settings;
    private @Nullable Bucket bucket;
    private boolean isClosed;

    private S3Binding(S3Settings settings) {
        this.settings = settings;
    }

    static Component of(ComponentContext context) {
        return new S3Binding(new S3Settings(context));
    }

    /** Left to the first call: with little CPU, loading the SDK could exceed the init timeout. Blocks. */
    private synchronized Bucket open() {
        if (isClosed) {
            throw new IllegalStateException("the binding is closed");
        }
        if (bucket == null) {
            bucket = new Bucket(settings);
        }
        return bucket;
    }

    private synchronized Mono<Void> closeBucket() {
        Bucket open = bucket;
        bucket = null;
        isClosed = true;
        return open == null ? Mono.empty() : open.close();
    }

    @Override
    public List<String> operations() {
        return List.of("create", "get", "delete", "list", "presign", "bulkGet", "bulkCreate", "bulkDelete");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return Bucket.blocking(() -> new ObjectOperations(open(), settings).invoke(request))
                .flatMap(Function.identity());
    }

    @Override
    public String address() {
        return (settings.endpoint == null ? settings.region : settings.endpoint.getAuthority()) + "/" + settings.bucket;
    }

    @Override
    public Mono<Void> close() {
        return Bucket.blocking(this::closeBucket).flatMap(Function.identity());
    }
}
