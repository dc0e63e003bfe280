package dev.inlay.actor;

/**
 * The identity of an actor, which consists of its type and its id.
 *
 * @param type the name of the actor type, as in {@link Actor#value}
 * @param id the id, which is unique within the type
 */
public record ActorKey(String type, String id) {

    /** {@return the key in the form {@code type/id}, as error messages show it} */
    @Override
    public String toString() {
        return type + "/" + id;
    }
}
