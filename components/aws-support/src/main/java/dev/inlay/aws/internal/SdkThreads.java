package dev.inlay.aws.internal;

import dev.inlay.internal.component.ComponentCode;
import java.util.concurrent.Callable;
import reactor.core.publisher.Mono;

/** Runs code of the SDK that may block, with the SDK's class loader. */
public final class SdkThreads {

    private SdkThreads() {}

    public static <T> Mono<T> blocking(Callable<T> work) {
        return ComponentCode.blocking(SdkThreads.class, work);
    }
}
