package dev.inlay.controlplane.scheduler;

import dev.inlay.controlplane.scheduler.store.BlockingJobTable;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.ServiceConnector;
import dev.inlay.internal.network.scheduler.RemoteJobScheduler;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.testkit.internal.job.JobMethodContract;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.process.FreePorts;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import reactor.netty.resources.LoopResources;

/** The scheduler of the control plane with a file, through the client of the runtime. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class ControlPlaneSchedulerContractTests extends JobMethodContract {

    private static final LoopResources LOOPS = LoopResources.create("contract", 1, 2, true);

    @TempDir
    Path folder;

    private SchedulerServer server;

    @AfterAll
    static void closeLoops() {
        LOOPS.dispose();
    }

    private String url() {
        return "jdbc:sqlite:" + folder.resolve("jobs.db");
    }

    @Override
    protected JobScheduler start() {
        int port = FreePorts.find();
        server = TestScheduler.start(port, url(), LOOPS, time);
        ServiceConnector connector = new ServiceConnector(LOOPS, PeerCredentials.plaintext());
        JobScheduler client = new RemoteJobScheduler(
                SHOP,
                List.of("127.0.0.1:" + port),
                address -> connector.connect(address, "dapr-scheduler"),
                new Readiness(),
                time);
        client.start();
        return client;
    }

    @Override
    protected void stop() {
        server.stop();
    }

    @Override
    protected void store(JobSpec job, Instant due) throws SQLException {
        Trigger trigger = TestJobs.trigger(
                job.key().name(),
                TestJobs.ofApp(SHOP.appId()),
                JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder())
                        .clearData()
                        .build(),
                due);
        try (BlockingJobTable table = new BlockingJobTable(url(), new Properties())) {
            table.restore(List.of(new BlockingJobTable.Entry(trigger, null)));
        }
    }
}
