package dev.inlay.component.redis.internal;

import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.failure.BrokerException;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Converts failures of Redis to exceptions with clear messages, which contain no password. */
final class RedisFailures {

    /** Error replies of a server that will be available again later. */
    private static final List<String> TEMPORARY = List.of(
            "LOADING",
            "BUSY",
            "READONLY",
            "MASTERDOWN",
            "CLUSTERDOWN",
            "TRYAGAIN",
            "MOVED",
            "ASK",
            "NOREPLICAS",
            "UNBLOCKED");

    /** Before version 7, Redis puts the position in a script before the reply of the command that has failed in it. */
    private static final Pattern IN_SCRIPT =
            Pattern.compile("^(?:ERR Error running script|@user_script).*?: -([A-Z]+ .*)");

    /** The first words of Lettuce's message for a command that it did not send. */
    private static final String NOT_CONNECTED = "Currently not connected";

    private static final String WRONG_LOGIN = "wrong user name or password";
    private static final String NO_PASSWORD = "a password is required";

    private final String component;
    private final String address;

    RedisFailures(String component, RedisConnectionSettings settings) {
        this.component = component;
        this.address = settings.address();
    }

    /** The exception for a failed operation. Exceptions of the state store stay as they are. */
    Throwable of(ErrorCode code, Throwable error) {
        if (error instanceof StateStoreException) {
            return error;
        }
        String message = describe(error);
        if (!isTemporary(error)) {
            return new StateStoreException(code, message, error);
        }
        return isWithoutEffect(error)
                ? StateStoreUnavailableException.withoutEffect(code, message, error)
                : new StateStoreUnavailableException(code, message, error);
    }

    /** The exception for a transaction of a {@link ClusterJournal} that is committed, but not applied to all its keys. */
    Throwable unfinished(ErrorCode code, Throwable error) {
        String message = describe(error) + " (the transaction is committed, and the next one finishes it)";
        return isTemporary(error)
                ? new StateStoreUnavailableException(code, message, error)
                : new StateStoreException(code, message, error);
    }

    /** The exception for a failed operation of a message broker. */
    BrokerException ofBroker(Throwable error) {
        return new BrokerException(describe(error), markRefusedLogin(error), isTemporary(error));
    }

    private String describe(Throwable error) {
        return component + " at " + address + ": " + cause(error);
    }

    /**
     * The value was written, but its replication was not confirmed. Not retryable, because a retry would write it
     * twice.
     */
    Throwable notConfirmed(ErrorCode code, Throwable error) {
        return new StateStoreUnavailableException(
                code,
                component + " at " + address + ": written, but not confirmed by replicas: " + cause(error),
                error);
    }

    /** The connection could not be established. */
    StateStoreUnavailableException notConnected(Throwable error) {
        return new StateStoreUnavailableException(
                CommonError.INTERNAL,
                "redis store: error connecting to redis at " + address + ": " + cause(error),
                markRefusedLogin(error));
    }

    private static Throwable markRefusedLogin(Throwable error) {
        String cause = cause(error);
        return cause.equals(WRONG_LOGIN) || cause.equals(NO_PASSWORD) ? new LoginRefusedException(error) : error;
    }

    /** The component has no connection, because it is not initialised or is closed. */
    StateStoreUnavailableException notOpen(ErrorCode code) {
        return StateStoreUnavailableException.withoutEffect(
                code, component + " at " + address + ": the store is not open", null);
    }

    /** The error reply of the server; empty for other failures. */
    private static String reply(Throwable error) {
        if (!(error instanceof RedisCommandExecutionException)) {
            return "";
        }
        String reply = String.valueOf(error.getMessage());
        Matcher inScript = IN_SCRIPT.matcher(reply);
        return inScript.find() ? inScript.group(1) : reply;
    }

    /** Whether the server has rejected a command because it is not a primary. */
    static boolean isFromReplica(Throwable error) {
        String reply = reply(error);
        return reply.startsWith("READONLY") || reply.startsWith("MASTERDOWN");
    }

    /** Whether the server lacks the command, or the user the permission for it. */
    static boolean isDenied(Throwable error) {
        String reply = reply(error);
        return reply.startsWith("NOPERM") || reply.startsWith("ERR unknown command");
    }

    /** Whether the server has rejected a command, and will do so again. */
    static boolean isRefusal(Throwable error) {
        return error instanceof RedisCommandExecutionException && !isTemporary(error);
    }

    /** Whether a read has failed because a stream or its group was deleted. Redis 7 also ends a blocking read for that. */
    static boolean isGroupGone(Throwable error) {
        String reply = reply(error);
        return reply.startsWith("NOGROUP") || reply.startsWith("UNBLOCKED");
    }

    /** Whether the user may run a script, but not one of its commands. The words depend on the version of the server. */
    static boolean isDeniedInScript(Throwable error) {
        String reply = reply(error);
        return reply.contains("ACL failure in script") || reply.contains("The user executing the script can't");
    }

    /** Whether the failure of one write shows that the server accepts none, unlike a missing permission for its key. */
    static boolean preventsWrites(Throwable error) {
        return !(error instanceof RedisCommandExecutionException)
                || isTemporary(error)
                || reply(error).startsWith("MISCONF");
    }

    static boolean isTemporary(Throwable error) {
        if (error instanceof RedisCommandExecutionException) {
            return TEMPORARY.stream().anyMatch(reply(error)::startsWith);
        }
        return error instanceof RedisException
                || error instanceof RejectedExecutionException
                || error instanceof IOException
                || error instanceof CancellationException;
    }

    /** Whether the server rejected the command, or it was never sent. */
    static boolean isWithoutEffect(Throwable error) {
        return error instanceof RedisCommandExecutionException
                || error instanceof PrimaryTracker.PromotionException
                || error instanceof RejectedExecutionException
                || String.valueOf(error.getMessage()).startsWith(NOT_CONNECTED);
    }

    /** The reason, without the names of Lettuce's commands and classes where it is a known one. */
    static String cause(Throwable error) {
        String known = knownCause(error);
        if (known != null) {
            return known;
        }
        Throwable root = error;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String text = root.getMessage();
        return text == null || text.isBlank() ? root.getClass().getSimpleName() : text;
    }

    private static @Nullable String knownCause(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            String text = String.valueOf(each.getMessage());
            if (each instanceof UnknownHostException) {
                return "host name cannot be resolved";
            } else if (each instanceof ConnectException && text.contains("refused")) {
                return "connection refused";
            } else if (each instanceof NoRouteToHostException) {
                return "no route to host";
            } else if (each instanceof SSLException) {
                return "TLS handshake failed: " + text;
            } else if (each instanceof ConnectTimeoutException) {
                return "no answer within the dial timeout";
            } else if (each instanceof RedisCommandTimeoutException) {
                return "no reply within the read timeout";
            } else if (text.startsWith("WRONGPASS") || text.contains("invalid password")) {
                return WRONG_LOGIN;
            } else if (isFromReplica(each)) {
                return "the server is a replica: " + reply(each);
            } else if (text.startsWith("NOAUTH")) {
                return NO_PASSWORD;
            } else if (each instanceof ClosedChannelException
                    || text.contains("reset by peer")
                    || text.contains("Broken pipe")) {
                return "the connection was lost before the reply came";
            } else if (text.startsWith(NOT_CONNECTED)) {
                return "not connected; connecting again";
            }
        }
        return null;
    }
}
