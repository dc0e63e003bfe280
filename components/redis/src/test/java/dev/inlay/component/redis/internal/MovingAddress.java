package dev.inlay.component.redis.internal;

import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;

/** A failover without Sentinel: a server and its replica change roles, and a proxy leads to the new primary. */
final class MovingAddress implements Failover, AutoCloseable {

    private final TestRedis former;
    private final TestRedis next;
    private final TcpProxy proxy;

    MovingAddress(TestRedis primary, TcpProxy proxy) throws IOException {
        this.former = primary;
        this.next = primary.startReplica();
        this.proxy = proxy;
    }

    @Override
    public void demote() {
        former.awaitReplication(next);
        next.commands().replicaofNoOne();
        former.commands().replicaof("127.0.0.1", next.port());
    }

    @Override
    public void promote() {
        proxy.redirect(next.port());
    }

    TestRedis next() {
        return next;
    }

    /** Makes the first server a primary again, for other tests. */
    @Override
    public void close() throws IOException {
        former.commands().replicaofNoOne();
        next.close();
    }
}
