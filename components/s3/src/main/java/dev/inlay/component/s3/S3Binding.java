package dev.inlay.component.s3;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Stores, reads, lists and deletes the objects of one bucket. */
final class S3Binding implements OutputBinding {

    private final S3Settings settings;
    private final AtomicReference<@Nullable Bucket> bucket = new AtomicReference<>();

    private S3Binding(S3Settings settings) {
        this.settings = settings;
    }

    static Component of(ComponentContext context) {
        return new S3Binding(new S3Settings(context));
    }

    /** Does not connect, as in Dapr: there is no call that every policy allows. */
    @Override
    public Mono<Void> init() {
        return Bucket.blocking(() -> bucket.getAndSet(new Bucket(settings))).flatMap(Bucket::close);
    }

    @Override
    public List<String> operations() {
        return List.of("create", "get", "delete", "list", "presign", "bulkGet", "bulkCreate", "bulkDelete");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return Mono.defer(() -> {
            Bucket open = bucket.get();
            return open == null
                    ? Mono.error(new IllegalStateException("the binding is closed"))
                    : new ObjectOperations(open, settings).invoke(request);
        });
    }

    @Override
    public String address() {
        return (settings.endpoint == null ? settings.region : settings.endpoint.getAuthority()) + "/" + settings.bucket;
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> Mono.justOrEmpty(bucket.getAndSet(null))).flatMap(Bucket::close);
    }
}
