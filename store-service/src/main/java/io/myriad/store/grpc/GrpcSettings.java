package io.myriad.store.grpc;

/**
 * Limits of the gRPC server.
 *
 * @param maxMessageBytes maximum size of a request message, also after decompression
 * @param maxHeaderBytes maximum size of a call's headers
 * @param windowBytes HTTP/2 flow-control window of a connection and of each of its streams
 * @param maxCalls maximum number of concurrent streams per connection
 * @param maxResets maximum number of stream resets per connection within {@code resetSeconds}
 * @param resetSeconds the period for {@code maxResets}
 * @param pingMillis minimum interval between a client's keepalive pings; 0 for gRPC's default of five minutes, and only
 *         while there are calls
 * @param graceMillis time that streaming calls get to finish when their connection is shut down
 * @param drainMillis time that calls with a single response get to finish then
 */
public record GrpcSettings(int maxMessageBytes, int maxHeaderBytes, int windowBytes, int maxCalls, int maxResets,
        int resetSeconds, long pingMillis, long graceMillis, long drainMillis) {}
