package io.myriad.apiserver.allocation;

/** Allocates cluster IPs. Methods may block. Safe for concurrent use by threads and servers. */
public interface AddressAllocator {
    /** The result of requesting a specific address. */
    enum Reservation {
        RESERVED,
        /** The address is already allocated to the same Service. */
        HELD,
        TAKEN,
        OUT_OF_RANGE
    }

    /**
     * Allocates a free address of an IP family to a Service.
     *
     * @throws io.myriad.api.StatusException if the range is full
     */
    String allocate(String family, String namespace, String service);

    /**
     * Returns a free address without allocating it, for dry runs.
     *
     * @throws io.myriad.api.StatusException if the range is full
     */
    String findFree(String family);

    /** Allocates a specific address to a Service. */
    Reservation reserve(String address, String namespace, String service);

    /** Releases an address. Does nothing if it is not allocated. */
    void release(String address);

    /** Checks whether an address could be allocated, without allocating it. */
    Reservation probe(String address);
}
