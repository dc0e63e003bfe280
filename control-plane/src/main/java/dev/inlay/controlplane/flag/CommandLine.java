package dev.inlay.controlplane.flag;

import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.process.internal.flag.Flag;
import dev.inlay.process.internal.flag.FlagParser;
import dev.inlay.process.internal.flag.InvalidFlagException;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.process.internal.flag.Usage;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The command line: {@code --role sentry,operator} and the flags of these roles. Several roles share flags of the same
 * name, except for ports, addresses and names: these flags then start with the name of the role, such as {@code
 * --sentry-port}. Immutable.
 */
public final class CommandLine {

    private static final String ROLE = "--role";

    /** Flags that each role has for itself. */
    static final Set<String> PREFIXED_FLAGS = Set.of("port", "listen-address", "id", "initial-cluster");

    /** Inlay's image sets the first. */
    private static final List<String> CONTAINER_VARIABLES = List.of("INLAY_CONTAINER", "KUBERNETES_SERVICE_HOST");

    private final Set<Role> roles;
    private final ParsedFlags flags;

    private CommandLine(Set<Role> roles, ParsedFlags flags) {
        this.roles = roles;
        this.flags = flags;
    }

    /**
     * The roles of {@code --role}, which must be the first argument; empty if it is missing or names an unknown role.
     */
    public static Optional<Set<Role>> roles(List<String> arguments) {
        if (arguments.isEmpty()) {
            return Optional.empty();
        }
        String first = arguments.get(0);
        if (first.equals(ROLE) && arguments.size() > 1) {
            return parse(arguments.get(1));
        }
        return first.startsWith(ROLE + "=") ? parse(first.substring(ROLE.length() + 1)) : Optional.empty();
    }

    private static Optional<Set<Role>> parse(String names) {
        EnumSet<Role> roles = EnumSet.noneOf(Role.class);
        for (String name : names.split(",", -1)) {
            Optional<Role> role = Role.named(name);
            if (role.isEmpty()) {
                return Optional.empty();
            }
            roles.add(role.get());
        }
        return Optional.of(roles);
    }

    /** The expected value of {@code --role}, for error messages. */
    public static String expectedRoles() {
        return "expected: --role and one or more of " + Role.names() + ", separated by commas, as the first argument";
    }

    /**
     * Parses the arguments after {@code --role}.
     *
     * @throws InvalidFlagException with the first invalid argument
     */
    public static CommandLine read(Set<Role> roles, List<String> arguments) throws InvalidFlagException {
        int skipped = arguments.get(0).equals(ROLE) ? 2 : 1;
        List<String> rest = arguments.subList(skipped, arguments.size());
        return new CommandLine(roles, new FlagParser(knownFlags(roles), rest).parse());
    }

    /** The text of {@code --help}. */
    public static String usage(Set<Role> roles) {
        String program = roles.size() == 1 ? roles.iterator().next().lowerCase() : "control-plane";
        return Usage.of(program, knownFlags(roles));
    }

    private static List<Flag> knownFlags(Set<Role> roles) {
        Map<String, Flag> knownFlags = new LinkedHashMap<>();
        RoleFlags.COMMON.forEach(flag -> knownFlags.put(flag.name(), flag));
        for (Role role : roles) {
            for (Flag flag : role.flags()) {
                Flag named = new Flag(
                        name(roles, role, flag.name()),
                        flag.type(),
                        flag.defaultText(),
                        flag.usage(),
                        flag.deprecation());
                knownFlags.putIfAbsent(named.name(), named);
            }
        }
        return new ArrayList<>(knownFlags.values());
    }

    private static String name(Set<Role> roles, Role role, String flag) {
        return roles.size() > 1 && PREFIXED_FLAGS.contains(flag) ? role.lowerCase() + "-" + flag : flag;
    }

    public Set<Role> roles() {
        return EnumSet.copyOf(roles);
    }

    /** The flags that all roles share, {@link ParsedFlags#isHelpRequested()} and warnings. */
    public ParsedFlags common() {
        return flags;
    }

    /** The name of a role's replica. */
    public String id(Role role) {
        return flags.text(name(roles, role, "id"));
    }

    /** All replicas of a role, as {@code id=address}. */
    public List<String> replicas(Role role) {
        return flags.texts(name(roles, role, "initial-cluster"));
    }

    /** The port of a role's server. */
    public int port(Role role) {
        return flags.number(name(roles, role, "port"));
    }

    /** The address of a role's server. */
    public InetSocketAddress address(Role role) {
        return socketAddress(flags.text(name(roles, role, "listen-address")), port(role));
    }

    /**
     * The same for a server that may not authenticate its callers. By default it is on loopback, except in a container, where only the
     * container's own network reaches it.
     */
    public InetSocketAddress localAddress(Role role, EnvironmentVariables environment) {
        boolean isContainer = CONTAINER_VARIABLES.stream().anyMatch(name -> environment.apply(name) != null);
        return isContainer || !flags.text(name(roles, role, "listen-address")).isEmpty()
                ? address(role)
                : socketAddress("127.0.0.1", port(role));
    }

    /** @param host a name or an IP address; empty for all addresses */
    public static InetSocketAddress socketAddress(String host, int port) {
        return host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
    }

    /** The other flags of a role. */
    public ParsedFlags flags(Role role) {
        if (!roles.contains(role)) {
            throw new IllegalArgumentException("role " + role.lowerCase() + " does not run in this process, only "
                    + Arrays.toString(roles.toArray()));
        }
        return flags;
    }
}
