package dev.inlay.component.s3.internal;

import dev.inlay.aws.internal.AwsService;
import dev.inlay.aws.internal.SdkThreads;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Stores, reads, lists and deletes the objects of one bucket. Has no ping, because there is no call that every policy allows. */
final class S3Binding implements OutputBinding {

    private final S3Settings settings;

    /** Opened by the first call: with little CPU, loading the SDK could exceed the init timeout. */
    private final AwsService<Bucket> bucket;

    private S3Binding(S3Settings settings) {
        this.settings = settings;
        this.bucket = new AwsService<>("the binding", settings.aws, connection -> new Bucket(settings, connection));
    }

    static Component of(ComponentContext context) {
        return new S3Binding(new S3Settings(context));
    }

    @Override
    public List<String> operations() {
        return List.of("create", "get", "delete", "list", "presign", "bulkGet", "bulkCreate", "bulkDelete");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return bucket.open()
                .flatMap(open -> SdkThreads.blocking(() -> new ObjectOperations(open, settings).invoke(request)))
                .flatMap(Function.identity());
    }

    @Override
    public String address() {
        return settings.aws.address() + "/" + settings.bucket;
    }

    @Override
    public Mono<Void> close() {
        return bucket.close();
    }
}
