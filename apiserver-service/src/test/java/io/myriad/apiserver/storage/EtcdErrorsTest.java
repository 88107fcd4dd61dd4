package io.myriad.apiserver.storage;

import java.nio.channels.ClosedChannelException;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

import io.myriad.api.StatusReason;

import static org.assertj.core.api.Assertions.assertThat;

class EtcdErrorsTest {
    /** What gRPC says of some of the calls on the connection to a member that was killed. */
    @Test
    void aConnectionThatWasClosedIsNoInternalError() {
        StatusRuntimeException lost = new StatusRuntimeException(
                Status.UNKNOWN.withDescription("channel closed").withCause(new ClosedChannelException()));
        assertThat(EtcdErrors.isRetryable(lost)).isTrue();
        assertThat(EtcdErrors.translate("put", lost, 1).status().reason()).isEqualTo(StatusReason.SERVICE_UNAVAILABLE);
    }

    @Test
    void aWriteThatTheStoreCouldNotFinishHasEtcdsMessage() {
        StatusRuntimeException late = Status.UNAVAILABLE.withDescription("etcdserver: request timed out")
                .asRuntimeException();
        assertThat(EtcdErrors.translateWrite("put", late, 1).status())
                .isEqualTo(new io.myriad.api.Status(500, StatusReason.UNKNOWN, "etcdserver: request timed out", null));
    }

    @Test
    void aReadThatTimesOutInvitesNoRetryOfAWriteRequest() {
        var timeout = EtcdErrors.translate("get", Status.DEADLINE_EXCEEDED.asRuntimeException(), 1).status();
        assertThat(timeout.details().retryAfterSeconds()).isOne();
        assertThat(StorageStatus.forWriteRequest(timeout).details()).isNull();
    }
}
