package io.myriad.apiserver.allocation;

/** Allocates cluster IPs. Methods may block. Safe for concurrent use by threads and servers. */
public interface AddressAllocator {
    /** What became of a wish for a certain address. */
    enum Reservation {
        RESERVED,
        /** The same service holds it already. */
        HELD,
        TAKEN,
        OUT_OF_RANGE
    }

    /**
     * Reserves any free address of an IP family for a service.
     *
     * @throws io.myriad.api.StatusException when none is free
     */
    String allocate(String family, String namespace, String service);

    /**
     * Any address that is free now, without reserving it.
     *
     * @throws io.myriad.api.StatusException when none is free
     */
    String findFree(String family);

    /** Reserves a certain address. */
    Reservation reserve(String address, String namespace, String service);

    /** Gives an address back; one that is not held is ignored. */
    void release(String address);

    /** Whether an address could be reserved now, without doing so. */
    Reservation probe(String address);
}
