package dev.inlay.component.redis.internal;

import io.lettuce.core.resource.EpollProvider;
import io.lettuce.core.resource.EventLoopGroupProvider;
import io.lettuce.core.resource.IOUringProvider;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutorGroup;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import reactor.netty.resources.LoopResources;

/** Gives Lettuce the event loops of the runtime, so that a request and its command need no switch of the thread. Never shuts them down. */
record BorrowedLoops(LoopResources loops) implements EventLoopGroupProvider {

    /** Whether both libraries have chosen epoll. A channel can be registered only with loops of its own transport. */
    static boolean canBorrow() {
        return LoopResources.DEFAULT_NATIVE
                && LoopResources.hasNativeSupport()
                && EpollProvider.isAvailable()
                && !IOUringProvider.isAvailable();
    }

    @Override
    @SuppressWarnings("unchecked") // Lettuce needs only an EventLoopGroup, whatever class it asks for.
    public <T extends EventLoopGroup> T allocate(Class<T> type) {
        return (T) loops.onClient(LoopResources.DEFAULT_NATIVE);
    }

    @Override
    public int threadPoolSize() {
        return (int) StreamSupport.stream(
                        loops.onClient(LoopResources.DEFAULT_NATIVE).spliterator(), false)
                .count();
    }

    @Override
    public Future<Boolean> release(EventExecutorGroup group, long quietPeriod, long timeout, TimeUnit unit) {
        return shutdown(quietPeriod, timeout, unit);
    }

    @Override
    public Future<Boolean> shutdown(long quietPeriod, long timeout, TimeUnit unit) {
        return ImmediateEventExecutor.INSTANCE.newSucceededFuture(true);
    }
}
