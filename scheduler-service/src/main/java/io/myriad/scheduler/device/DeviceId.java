package io.myriad.scheduler.device;

/** Uniquely identifies a device. */
public record DeviceId(String driver, String pool, String name) {
    @Override
    public String toString() {
        return driver + "/" + pool + "/" + name;
    }
}
