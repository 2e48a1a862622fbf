"""The default ServiceAccount and root CA ConfigMap of every namespace, and token Secrets of ServiceAccounts."""

from quorate.simulator.controllers.serviceaccounts import tokens
from quorate.simulator.controllers.serviceaccounts.decide import (
    account_keys,
    decide_account,
    decide_root_ca,
    root_ca_keys,
    take_account_snapshot,
    take_root_ca_snapshot,
)
from quorate.simulator.runtime.controller import Controller, Index, Watch, own_key

CONTROLLERS = (
    Controller(
        name="serviceaccount-controller",
        watches=(Watch("namespaces", own_key), Watch("serviceaccounts", account_keys)),
        take_snapshot=take_account_snapshot,
        decide=decide_account,
        user="system:serviceaccount:kube-system:service-account-controller",
    ),
    Controller(
        name="root-ca-certificate-publisher-controller",
        watches=(Watch("namespaces", own_key), Watch("configmaps", root_ca_keys)),
        take_snapshot=take_root_ca_snapshot,
        decide=decide_root_ca,
        user="system:serviceaccount:kube-system:root-ca-cert-publisher",
    ),
    Controller(
        name="serviceaccount-token-controller",
        watches=(
            Watch(tokens.SECRETS, tokens.secret_changed),
            Watch(tokens.ACCOUNTS, tokens.account_deleted),
            Watch("configmaps", tokens.root_ca_changed),
        ),
        indexes=(
            Index(tokens.SECRETS, tokens.TOKENS_OF_ACCOUNT, tokens.token_account),
            Index(tokens.ACCOUNTS, tokens.REFERENCED_SECRET, tokens.account_secrets),
        ),
        take_snapshot=tokens.take_snapshot,
        decide=tokens.decide,
        user="system:kube-controller-manager",
    ),
)
