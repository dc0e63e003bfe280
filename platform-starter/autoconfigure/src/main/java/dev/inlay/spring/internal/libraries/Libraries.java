package dev.inlay.spring.internal.libraries;

import java.net.URL;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The versions of the libraries that Inlay shares with an application's other gRPC clients. They are read from the names of the jars, which loads
 * no class; so they are unknown in a jar that has the classes of several libraries.
 */
final class Libraries {

    private static final String GRPC_API = "io.grpc:grpc-api";
    private static final String GRPC_CORE = "io.grpc:grpc-core";
    private static final String GRPC_NETTY = "io.grpc:grpc-netty";
    private static final String PROTOBUF = "com.google.protobuf:protobuf-java";

    /** Each artifact with one of its classes. */
    private static final String[][] ARTIFACTS = {
        {GRPC_API, "io/grpc/Channel"},
        {GRPC_CORE, "io/grpc/internal/GrpcUtil"},
        {GRPC_NETTY, "io/grpc/netty/NettyServerBuilder"},
        {"io.grpc:grpc-netty-shaded", "io/grpc/netty/shaded/io/grpc/netty/NettyServerBuilder"},
        {"io.grpc:grpc-protobuf", "io/grpc/protobuf/ProtoUtils"},
        {"io.grpc:grpc-services", "io/grpc/protobuf/services/ProtoReflectionService"},
        {"io.grpc:grpc-stub", "io/grpc/stub/ClientCalls"},
        {"io.grpc:grpc-util", "io/grpc/util/MutableHandlerRegistry"},
        {"io.netty:netty-codec-http2", "io/netty/handler/codec/http2/Http2Connection"},
        {PROTOBUF, "com/google/protobuf/Message"},
        {"com.google.protobuf:protobuf-java-util", "com/google/protobuf/util/JsonFormat"},
        {"io.dapr:dapr-sdk", "io/dapr/client/DaprClient"}
    };

    /** The last jar in the URL of a class, which may be inside an executable jar: its artifact and its version. */
    private static final Pattern JAR =
            Pattern.compile("/([a-z][a-z0-9-]*?)-(\\d{1,4}\\.\\d{1,4}\\.[^/!]*)\\.jar!/[^!]*$");

    /** The version that Inlay's messages are generated for. */
    private static final String OLDEST_PROTOBUF = "3.25.0";

    private final Map<String, String> versions = new LinkedHashMap<>();

    Libraries() {
        for (String[] artifact : ARTIFACTS) {
            URL url = Libraries.class.getResource("/" + artifact[1] + ".class");
            Matcher jar = JAR.matcher(String.valueOf(url));
            if (jar.find() && artifact[0].endsWith(":" + jar.group(1))) {
                versions.put(artifact[0], jar.group(2));
            }
        }
    }

    boolean areUnknown() {
        return versions.isEmpty();
    }

    /** These three use each other's internal classes. The other artifacts of gRPC tolerate another version. */
    private boolean hasMixedGrpc() {
        return differ(GRPC_CORE, GRPC_NETTY) || differ(GRPC_CORE, GRPC_API);
    }

    /** A cure for each conflict that the versions alone show. */
    List<String> cures() {
        List<String> cures = new ArrayList<>();
        if (hasMixedGrpc()) {
            cures.add("The artifacts of io.grpc need one version: import io.grpc:grpc-bom:" + newestGrpc()
                    + " in dependencyManagement, or as a platform with Gradle.");
        }
        String protobuf = versions.get(PROTOBUF);
        if (protobuf != null && line(protobuf) < line(OLDEST_PROTOBUF)) {
            cures.add("Inlay needs protobuf " + OLDEST_PROTOBUF + " or later: import such a version of"
                    + " com.google.protobuf:protobuf-bom in dependencyManagement, before other BOMs.");
        }
        return cures;
    }

    private boolean differ(String artifact, String other) {
        String version = versions.get(artifact);
        String otherVersion = versions.get(other);
        return version != null && otherVersion != null && line(version) != line(otherVersion);
    }

    private String newestGrpc() {
        String newest = "0.0.0";
        for (Map.Entry<String, String> library : versions.entrySet()) {
            if (library.getKey().startsWith("io.grpc:") && line(library.getValue()) > line(newest)) {
                newest = library.getValue();
            }
        }
        return newest;
    }

    /** The major and the minor version as one number. */
    private static int line(String version) {
        String[] parts = version.split("\\.", -1);
        return Integer.parseInt(parts[0]) * 10_000 + Integer.parseInt(parts[1]);
    }

    /** A line for each library. */
    String list() {
        StringBuilder list = new StringBuilder();
        for (Map.Entry<String, String> library : versions.entrySet()) {
            list.append(System.lineSeparator()).append("    ").append(library.getKey());
            list.append(':').append(library.getValue());
        }
        return list.toString();
    }
}
