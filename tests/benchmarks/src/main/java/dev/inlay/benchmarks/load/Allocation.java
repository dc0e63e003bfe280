package dev.inlay.benchmarks.load;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Counts what other JVMs allocate on their heaps. It depends on numbers of calls, not on times, so a busy machine has little effect. */
final class Allocation {

    /** More than the actors of a benchmark, so that all are active afterwards. */
    private static final int WARM_UP_CALLS = 1200;

    private static final int COUNTED_CALLS = 1000;
    private static final Duration STEP = Duration.ofMillis(200);

    private Allocation() {}

    static double bytesPerCall(Load load, List<MeasuredProcess> jvms) throws IOException {
        callAtLeast(load, WARM_UP_CALLS);
        Map<String, Long> before = allocated(jvms);
        long calls = callAtLeast(load, COUNTED_CALLS);
        // By thread, because an idle thread that ends meanwhile would take its earlier bytes out of a total.
        return allocated(jvms).entrySet().stream()
                        .mapToDouble(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                        .sum()
                / calls;
    }

    private static long callAtLeast(Load load, int count) throws IOException {
        long calls = 0;
        while (calls < count) {
            calls += load.run(STEP).calls();
        }
        return calls;
    }

    @SuppressWarnings("BanJNDI") // The address is that of a JVM that the benchmark has started.
    private static Map<String, Long> allocated(List<MeasuredProcess> jvms) throws IOException {
        Map<String, Long> bytes = new HashMap<>();
        for (MeasuredProcess jvm : jvms) {
            try (JMXConnector connector = JMXConnectorFactory.connect(addressOf(jvm))) {
                allocated(ManagementFactory.newPlatformMXBeanProxy(
                                connector.getMBeanServerConnection(),
                                ManagementFactory.THREAD_MXBEAN_NAME,
                                ThreadMXBean.class))
                        .forEach((thread, own) -> bytes.put(jvm.process().pid() + "/" + thread, own));
            }
        }
        return bytes;
    }

    /** Without the threads that serve this question. */
    private static Map<Long, Long> allocated(ThreadMXBean threads) {
        long[] ids = Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null && !thread.getThreadName().matches("(RMI|JMX|Attach) .*"))
                .mapToLong(ThreadInfo::getThreadId)
                .toArray();
        long[] bytes = threads.getThreadAllocatedBytes(ids);
        return IntStream.range(0, ids.length)
                .filter(i -> bytes[i] > 0)
                .boxed()
                .collect(Collectors.toMap(i -> ids[i], i -> bytes[i]));
    }

    private static JMXServiceURL addressOf(MeasuredProcess jvm) throws IOException {
        try {
            VirtualMachine attached =
                    VirtualMachine.attach(Long.toString(jvm.process().pid()));
            try {
                return new JMXServiceURL(attached.startLocalManagementAgent());
            } finally {
                attached.detach();
            }
        } catch (AttachNotSupportedException e) {
            throw new IOException("process " + jvm.process().pid() + " is no JVM that can be attached to", e);
        }
    }
}
