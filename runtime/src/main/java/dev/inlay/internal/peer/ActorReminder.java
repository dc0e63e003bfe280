package dev.inlay.internal.peer;

import com.google.protobuf.Any;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.protocol.internal.peer.Reminder;

/**
 * A due reminder that one instance passes to another one, where the actor is.
 *
 * @param type the actor type
 * @param id the actor's id
 * @param name the name of the reminder
 * @param dataType the type URL of the message that the data contain; empty if there are none
 * @param data the data with which the reminder was created
 */
public record ActorReminder(String type, String id, String name, String dataType, byte[] data) {

    public static ActorReminder of(Reminder message) {
        return new ActorReminder(
                message.getActorType(),
                message.getActorId(),
                message.getName(),
                message.getData().getTypeUrl(),
                message.getData().getValue().toByteArray());
    }

    public Reminder toMessage() {
        Reminder.Builder message =
                Reminder.newBuilder().setActorType(type).setActorId(id).setName(name);
        if (!dataType.isEmpty()) {
            message.setData(Any.newBuilder().setTypeUrl(dataType).setValue(UnsafeByteOperations.unsafeWrap(data)));
        }
        return message.build();
    }
}
