package io.myriad.apiserver.kind.networking;

import java.util.List;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.service.ServiceValidation;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

/** Objects of older clusters may have ranges in which bits are set beyond the prefix. */
class SubnetsTest {
    private static ObjectNode object(String json) {
        return (ObjectNode) JsonMapper.shared().readTree(json.replace('\'', '"'));
    }

    private static ObjectNode policy(String range) {
        return object(
                "{'metadata':{'name':'a','namespace':'a'},'spec':{'podSelector':{},'ingress':[{'from':[{'ipBlock':"
                        + "{'cidr':'" + range + "','except':['10.1.0.1/16']}}]}]}}");
    }

    private static ObjectNode service(String range) {
        return object("{'metadata':{'name':'a','namespace':'a'},'spec':{'type':'LoadBalancer','clusterIP':'10.0.0.9',"
                + "'clusterIPs':['10.0.0.9'],'ipFamilies':['IPv4'],'ipFamilyPolicy':'SingleStack',"
                + "'sessionAffinity':'None','externalTrafficPolicy':'Cluster','internalTrafficPolicy':'Cluster',"
                + "'ports':[{'port':80,'protocol':'TCP','targetPort':80}],'loadBalancerSourceRanges':['" + range
                + "']}}");
    }

    @Test
    void staysWhatItWasInAPolicy() {
        Strategy strategy = NetworkPolicyStrategy.create();
        assertThat(strategy.validateUpdate(Strategy.Target.MAIN, policy("10.0.0.1/8"), policy("10.0.0.1/8"))).isEmpty();
        assertThat(strategy.validateUpdate(Strategy.Target.MAIN, policy("10.0.0.2/8"), policy("10.0.0.1/8")))
                .extracting(FieldError::field).isEqualTo(List.of("spec.ingress[0].from[0].ipBlock.cidr"));
    }

    @Test
    void staysWhatItWasInAService() {
        assertThat(ServiceValidation.validate(service("10.0.0.1/8"), service("10.0.0.1/8"), Features.LATEST)).isEmpty();
        assertThat(ServiceValidation.validate(service("10.0.0.2/8"), service("10.0.0.1/8"), Features.LATEST))
                .extracting(FieldError::field).isEqualTo(List.of("spec.LoadBalancerSourceRanges[0]"));
    }
}
