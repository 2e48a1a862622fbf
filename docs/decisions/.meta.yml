# Users search for guides. The navigation lists the decisions.
search: {exclude: true}
