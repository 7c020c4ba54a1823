package org.apache.kafka.raft;

/** Reads what Kafka does not expose. Nothing is ever written. */
final class PrivateFields {
    private PrivateFields() {}

    static <T> T read(Object owner, String name, Class<T> type) {
        try {
            var field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(field.get(owner));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(owner.getClass().getName() + " has no field " + name, e);
        }
    }
}
