package io.myriad.apiserver.http.overload;

import java.util.function.Supplier;

import com.google.common.base.Suppliers;

import io.myriad.apiserver.http.call.ClientAccount;
import io.myriad.apiserver.http.call.Operation;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.http.call.Stages;
import io.myriad.apiserver.share.RequestContext;

/** Reports the costs of a request. Its connection keeps this object, so it does not refer to the request's body. */
record RequestCosts(ClientAccount account, Supplier<Operation> operation, Stages stages)
        implements
            RequestContext.Account {
    RequestCosts(ClientAccount account, RequestInfo info, Stages stages) {
        this(account, Suppliers.memoize(() -> Operation.of(info)), stages);
    }

    @Override
    public void worked(long cpuNanos) {
        account.addCpu(operation.get(), cpuNanos);
    }

    @Override
    public void transferred(long cpuNanos) {
        account.add(ClientAccount.Cost.CPU_NANOS, cpuNanos);
    }

    @Override
    public void waitedForStore(long nanos) {
        stages.add(Stages.Stage.STORE, nanos);
    }
}
