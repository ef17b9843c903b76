const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./platform-DHo-C1hz.js","./dist-D73-4HBX.js","./deadlines-BngUw2wL.js","./picture-COM-3zhX.js","./arrow-up-B_nlULq9.js","./picture-CeJeskZg.css","./questions-DZt6Ik3D.js","./lineage-jqXNHPVE.js","./toolbar-Diq-CZxs.js","./export-CWou65LX.js","./affected-Kb_wZy45.js","./download-v7iJsUXj.js","./reports-B7nTTu_f.js","./table-CWfir4-D.js"])))=>i.map(i=>d[i]);
var e=Object.create,t=Object.defineProperty,n=Object.getOwnPropertyDescriptor,r=Object.getOwnPropertyNames,i=Object.getPrototypeOf,a=Object.prototype.hasOwnProperty,o=(e,t)=>()=>(t||(e((t={exports:{}}).exports,t,t.exports),e=null),t.exports),s=(e,n)=>{let r=Object.setPrototypeOf({},null);for(var i in e)t(r,i,{get:e[i],enumerable:!0});return n&1||t(r,Symbol.toStringTag,{value:`Module`}),n&2?r:Object.preventExtensions(r)},c=(e,i,o,s)=>{if(i&&typeof i==`object`||typeof i==`function`)for(let c of r(i))!a.call(e,c)&&c!==o&&(s=n(i,c),t(e,c,{get:s&&s.get&&!s.configurable?s.get:()=>i[c],enumerable:!s||s.enumerable}));return e},l=(n,r,o)=>(o=n==null?{}:e(i(n)),c(r||!n||!n.__esModule||!a.call(n,`default`)?t(o,`default`,{value:n,enumerable:!0}):o,n));(function(){let e=document.createElement(`link`).relList;if(e&&e.supports&&e.supports(`modulepreload`))return;for(let e of document.querySelectorAll(`link[rel="modulepreload"]`))t(e);new MutationObserver(e=>{for(let n of e)if(n.type===`childList`)for(let e of n.addedNodes)e.tagName===`LINK`&&e.rel===`modulepreload`&&t(e)}).observe(document,{childList:!0,subtree:!0});function t(e){var t;if(e.ep)return;e.ep=!0;let n=(t={},e.integrity&&(t.integrity=e.integrity),e.referrerPolicy&&(t.referrerPolicy=e.referrerPolicy),t.credentials=e.crossOrigin===`use-credentials`?`include`:e.crossOrigin===`anonymous`?`omit`:`same-origin`,t);fetch(e.href,n)}})();var u=o((e=>{var t=Symbol.for(`react.transitional.element`),n=Symbol.for(`react.portal`),r=Symbol.for(`react.fragment`),i=Symbol.for(`react.strict_mode`),a=Symbol.for(`react.profiler`),o=Symbol.for(`react.consumer`),s=Symbol.for(`react.context`),c=Symbol.for(`react.forward_ref`),l=Symbol.for(`react.suspense`),u=Symbol.for(`react.memo`),d=Symbol.for(`react.lazy`),f=Symbol.for(`react.activity`),p=Symbol.for(`react.view_transition`),m=Symbol.iterator,h={isMounted:function(){return!1},enqueueForceUpdate:function(){},enqueueReplaceState:function(){},enqueueSetState:function(){}},g=Object.assign,_={};function v(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}v.prototype.isReactComponent={},v.prototype.setState=function(e,t){if(typeof e!=`object`&&typeof e!=`function`&&e!=null)throw Error(`takes an object of state variables to update or a function which returns an object of state variables.`);this.updater.enqueueSetState(this,e,t,`setState`)},v.prototype.forceUpdate=function(e){this.updater.enqueueForceUpdate(this,e,`forceUpdate`)};function y(){}y.prototype=v.prototype;function b(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}var x=b.prototype=new y;x.constructor=b,g(x,v.prototype),x.isPureReactComponent=!0;var S=Array.isArray;function C(){}var w={H:null,A:null,T:null,S:null},ee=Object.prototype.hasOwnProperty;function T(e,n,r){var i=r.ref;return{$$typeof:t,type:e,key:n,ref:i===void 0?null:i,props:r}}function E(e){return typeof e==`object`&&!!e&&e.$$typeof===t}var te=/\/+/g;function D(e,t){return typeof e==`object`&&e&&e.key!=null?function(e){var t={"=":`=0`,":":`=2`};return`$`+e.replace(/[=:]/g,function(e){return t[e]})}(``+e.key):t.toString(36)}function ne(e){switch(e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason;default:switch(typeof e.status==`string`?e.then(C,C):(e.status=`pending`,e.then(function(t){e.status===`pending`&&(e.status=`fulfilled`,e.value=t)},function(t){e.status===`pending`&&(e.status=`rejected`,e.reason=t)})),e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason}}throw e}function re(e,r,i,a,o){var s=typeof e;(s===`undefined`||s===`boolean`)&&(e=null);var c=!1;if(e===null)c=!0;else switch(s){case`bigint`:case`string`:case`number`:c=!0;break;case`object`:switch(e.$$typeof){case t:case n:c=!0;break;case d:return c=e._init,re(c(e._payload),r,i,a,o)}}if(c)return o=o(e),c=a===``?`.`+D(e,0):a,S(o)?(i=``,c!=null&&(i=c.replace(te,`$&/`)+`/`),re(o,r,i,``,function(e){return e})):o!=null&&(E(o)&&(o=function(e,t){return T(e.type,t,e.props)}(o,i+(o.key==null||e&&e.key===o.key?``:(``+o.key).replace(te,`$&/`)+`/`)+c)),r.push(o)),1;c=0;var l=a===``?`.`:a+`:`;if(S(e))for(var u=0;u<e.length;u++)a=e[u],s=l+D(a,u),c+=re(a,r,i,s,o);else if(typeof(u=function(e){return typeof e!=`object`||!e?null:typeof(e=m&&e[m]||e[`@@iterator`])==`function`?e:null}(e))==`function`)for(e=u.call(e),u=0;!(a=e.next()).done;)a=a.value,s=l+D(a,u++),c+=re(a,r,i,s,o);else if(s===`object`){if(typeof e.then==`function`)return re(ne(e),r,i,a,o);throw r=String(e),Error(`Objects are not valid as a React child (found: `+(r===`[object Object]`?`object with keys {`+Object.keys(e).join(`, `)+`}`:r)+`). If you meant to render a collection of children, use an array instead.`)}return c}function ie(e,t,n){if(e==null)return e;var r=[],i=0;return re(e,r,``,``,function(e){return t.call(n,e,i++)}),r}function O(e){if(e._status===-1){var t=(0,e._result)();t.then(function(n){(e._status===0||e._status===-1)&&(e._status=1,e._result=n,t.status===void 0&&(t.status=`fulfilled`,t.value=n))},function(n){(e._status===0||e._status===-1)&&(e._status=2,e._result=n,t.status===void 0&&(t.status=`rejected`,t.reason=n))}),e._status===-1&&(e._status=0,e._result=t)}if(e._status===1)return e._result.default;throw e._result}var ae=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)};function oe(e){var t=w.T,n={};n.types=t===null?null:t.types,w.T=n;try{var r=e(),i=w.S;i!==null&&i(n,r),typeof r==`object`&&r&&typeof r.then==`function`&&r.then(C,ae)}catch(e){ae(e)}finally{t!==null&&n.types!==null&&(t.types=n.types),w.T=t}}function se(e){var t=w.T;if(t!==null){var n=t.types;n===null?t.types=[e]:n.indexOf(e)===-1&&n.push(e)}else oe(se.bind(null,e))}var ce={map:ie,forEach:function(e,t,n){ie(e,function(){t.apply(this,arguments)},n)},count:function(e){var t=0;return ie(e,function(){t++}),t},toArray:function(e){return ie(e,function(e){return e})||[]},only:function(e){if(!E(e))throw Error(`React.Children.only expected to receive a single React element child.`);return e}};e.Activity=f,e.Children=ce,e.Component=v,e.Fragment=r,e.Profiler=a,e.PureComponent=b,e.StrictMode=i,e.Suspense=l,e.ViewTransition=p,e.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=w,e.__COMPILER_RUNTIME={__proto__:null,c:function(e){return w.H.useMemoCache(e)}},e.addTransitionType=se,e.cache=function(e){return function(){return e.apply(null,arguments)}},e.cacheSignal=function(){return null},e.cloneElement=function(e,t,n){if(e==null)throw Error(`The argument must be a React element, but you passed `+e+`.`);var r=g({},e.props),i=e.key;if(t!=null)for(a in t.key!==void 0&&(i=``+t.key),t)!ee.call(t,a)||a===`key`||a===`__self`||a===`__source`||a===`ref`&&t.ref===void 0||(r[a]=t[a]);var a=arguments.length-2;if(a===1)r.children=n;else if(1<a){for(var o=Array(a),s=0;s<a;s++)o[s]=arguments[s+2];r.children=o}return T(e.type,i,r)},e.createContext=function(e){return e={$$typeof:s,_currentValue:e,_currentValue2:e,_threadCount:0,Provider:null,Consumer:null},e.Provider=e,e.Consumer={$$typeof:o,_context:e},e},e.createElement=function(e,t,n){var r,i={},a=null;if(t!=null)for(r in t.key!==void 0&&(a=``+t.key),t)ee.call(t,r)&&r!==`key`&&r!==`__self`&&r!==`__source`&&(i[r]=t[r]);var o=arguments.length-2;if(o===1)i.children=n;else if(1<o){for(var s=Array(o),c=0;c<o;c++)s[c]=arguments[c+2];i.children=s}if(e&&e.defaultProps)for(r in o=e.defaultProps)i[r]===void 0&&(i[r]=o[r]);return T(e,a,i)},e.createRef=function(){return{current:null}},e.forwardRef=function(e){return{$$typeof:c,render:e}},e.isValidElement=E,e.lazy=function(e){return{$$typeof:d,_payload:{_status:-1,_result:e},_init:O}},e.memo=function(e,t){return{$$typeof:u,type:e,compare:t===void 0?null:t}},e.startTransition=oe,e.unstable_useCacheRefresh=function(){return w.H.useCacheRefresh()},e.use=function(e){return w.H.use(e)},e.useActionState=function(e,t,n){return w.H.useActionState(e,t,n)},e.useCallback=function(e,t){return w.H.useCallback(e,t)},e.useContext=function(e){return w.H.useContext(e)},e.useDebugValue=function(){},e.useDeferredValue=function(e,t){return w.H.useDeferredValue(e,t)},e.useEffect=function(e,t){return w.H.useEffect(e,t)},e.useEffectEvent=function(e){return w.H.useEffectEvent(e)},e.useId=function(){return w.H.useId()},e.useImperativeHandle=function(e,t,n){return w.H.useImperativeHandle(e,t,n)},e.useInsertionEffect=function(e,t){return w.H.useInsertionEffect(e,t)},e.useLayoutEffect=function(e,t){return w.H.useLayoutEffect(e,t)},e.useMemo=function(e,t){return w.H.useMemo(e,t)},e.useOptimistic=function(e,t){return w.H.useOptimistic(e,t)},e.useReducer=function(e,t,n){return w.H.useReducer(e,t,n)},e.useRef=function(e){return w.H.useRef(e)},e.useState=function(e){return w.H.useState(e)},e.useSyncExternalStore=function(e,t,n){return w.H.useSyncExternalStore(e,t,n)},e.useTransition=function(){return w.H.useTransition()},e.version=`19.3.1`})),d=o(((e,t)=>{t.exports=u()})),f=l(d(),1),p=l(d()),m=f.createContext(!1),h=()=>f.useContext(m);m.Provider;var g=o((e=>{var t=Symbol.for(`react.transitional.element`);function n(e,n,r){var i=null;if(r!==void 0&&(i=``+r),n.key!==void 0&&(i=``+n.key),`key`in n)for(var a in r={},n)a!==`key`&&(r[a]=n[a]);else r=n;return n=r.ref,{$$typeof:t,type:e,key:i,ref:n===void 0?null:n,props:r}}e.Fragment=Symbol.for(`react.fragment`),e.jsx=n,e.jsxs=n})),_=o(((e,t)=>{t.exports=g()})),v=_(),y=f.createContext(void 0),b=e=>{let t=f.useContext(y);if(e)return e;if(!t)throw Error(`No QueryClient set, use QueryClientProvider to set one`);return t},x=({client:e,children:t})=>(f.useEffect(()=>(e.mount(),()=>{e.unmount()}),[e]),v.jsx(y.Provider,{value:e,children:t})),S=f.createContext(function(){let e=!1;return{clearReset:()=>{e=!1},reset:()=>{e=!0},isReset:()=>e}}()),C=()=>f.useContext(S),w=class{constructor(){this.listeners=new Set,this.subscribe=this.subscribe.bind(this)}subscribe(e){return this.listeners.add(e),this.onSubscribe(),()=>{this.listeners.delete(e),this.onUnsubscribe()}}hasListeners(){return this.listeners.size>0}onSubscribe(){}onUnsubscribe(){}},ee=new class extends w{#e;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e();return window.addEventListener(`visibilitychange`,t,!1),()=>{window.removeEventListener(`visibilitychange`,t)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(e=>{typeof e==`boolean`?this.setFocused(e):this.onFocus()})}setFocused(e){this.#e!==e&&(this.#e=e,this.onFocus())}onFocus(){let e=this.isFocused();this.listeners.forEach(t=>{t(e)})}isFocused(){return typeof this.#e==`boolean`?this.#e:globalThis.document?.visibilityState!==`hidden`}},T={setTimeout:(e,t)=>setTimeout(e,t),clearTimeout:e=>clearTimeout(e),setInterval:(e,t)=>setInterval(e,t),clearInterval:e=>clearInterval(e)},E=new class{#e=T;setTimeoutProvider(e){this.#e=e}setTimeout(e,t){return this.#e.setTimeout(e,t)}clearTimeout(e){this.#e.clearTimeout(e)}setInterval(e,t){return this.#e.setInterval(e,t)}clearInterval(e){this.#e.clearInterval(e)}},te=typeof window>`u`||`Deno`in globalThis;function D(){}function ne(e,t){return typeof e==`function`?e(t):e}function re(e){return typeof e==`number`&&e>=0&&e!==1/0}function ie(e,t){return Math.max(e+(t||0)-Date.now(),0)}function O(e,t){return typeof e==`function`?e(t):e}function ae(e,t){let{type:n=`all`,exact:r,fetchStatus:i,predicate:a,queryKey:o,stale:s}=e;if(o){if(r){if(t.queryHash!==se(o,t.options))return!1}else if(!le(t.queryKey,o))return!1}if(n!==`all`){let e=t.isActive();if(n===`active`&&!e||n===`inactive`&&e)return!1}return!(typeof s==`boolean`&&t.isStale()!==s||i&&i!==t.state.fetchStatus||a&&!a(t))}function oe(e,t){let{exact:n,status:r,predicate:i,mutationKey:a}=e;if(a){if(!t.options.mutationKey)return!1;if(n){if(ce(t.options.mutationKey)!==ce(a))return!1}else if(!le(t.options.mutationKey,a))return!1}return!(r&&t.state.status!==r||i&&!i(t))}function se(e,t){return(t?.queryKeyHashFn||ce)(e)}function ce(e){return JSON.stringify(e,(e,t)=>me(t)?Object.keys(t).sort().reduce((e,n)=>(e[n]=t[n],e),{}):t)}function le(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(e&&t&&typeof e==`object`&&typeof t==`object`){if(Array.isArray(e)!==Array.isArray(t))return!1;if(Array.isArray(e)&&Array.isArray(t)){if(t.length>e.length)return!1;for(let n=0;n<t.length;n++)if(!le(e[n],t[n]))return!1;return!0}let n=Object.keys(t);for(let r of n)if(!le(e[r],t[r]))return!1;return!0}return!1}var ue=Object.prototype.hasOwnProperty;function de(e,t,n=0){if(e===t)return e;if(n>500)return t;let r=pe(e)&&pe(t);if(!r&&!(me(e)&&me(t)))return t;let i=(r?e:Object.keys(e)).length,a=r?t:Object.keys(t),o=a.length,s=r?Array(o):{},c=0;for(let l=0;l<o;l++){let o=r?l:a[l],u=e[o],d=t[o];if(u===d){s[o]=u,(r?l<i:ue.call(e,o))&&c++;continue}if(u===null||d===null||typeof u!=`object`||typeof d!=`object`){s[o]=d;continue}let f=de(u,d,n+1);s[o]=f,f===u&&c++}return i===o&&c===i?e:s}function fe(e,t){if(!t||Object.keys(e).length!==Object.keys(t).length)return!1;for(let n of Object.keys(e))if(!ue.call(t,n)||e[n]!==t[n])return!1;return!0}function pe(e){return Array.isArray(e)&&e.length===Object.keys(e).length}function me(e){if(!he(e))return!1;let t=Object.getPrototypeOf(e),n=t?.constructor;if(n===void 0)return!0;if(typeof n!=`function`)return!1;let r=n.prototype;return!(!he(r)||!r.hasOwnProperty(`isPrototypeOf`)||t!==Object.prototype)}function he(e){return Object.prototype.toString.call(e)===`[object Object]`}function ge(e,t,n){return typeof n.structuralSharing==`function`?n.structuralSharing(e,t):n.structuralSharing===!1?t:de(e,t)}function _e(e){return e}function ve(e,t,n,r){let i=r?[t,...e]:[...e,t];return n&&i.length>n?r?i.slice(0,n):i.slice(-n):i}var k=Symbol();function A(e,t){return!e.queryFn&&t?.initialPromise?()=>t.initialPromise:!e.queryFn||e.queryFn===k?()=>Promise.reject(Error(`Missing queryFn: '${e.queryHash}'`)):e.queryFn}function ye(e,t){return typeof e==`function`?e(...t):!!e}var be=Symbol();function xe(e,t,n,r){let i=!1,a;return Object.defineProperties(e,{[be]:{value:r},signal:{enumerable:!0,get:()=>(a??=t(),i||(i=!0,a.aborted?n():a.addEventListener(`abort`,n,{once:!0})),a)}}),e}var Se=()=>te,Ce=()=>Se();function j(e){return{onFetch:(t,n)=>{let r=t.options,i=t.fetchOptions?.meta?.fetchMore?.direction,a=t.state.data?.pages||[],o=t.state.data?.pageParams||[],s={pages:[],pageParams:[]},c=0,l=async()=>{let n=!1,l=t,u=e=>{xe(e,()=>t.signal,()=>n=!0,l[be])},d=A(t.options,t.fetchOptions),f=async(e,r,i)=>{if(n)return Promise.reject(t.signal.reason);if(r==null&&e.pages.length)return Promise.resolve(e);let a=(()=>{let e={client:t.client,queryKey:t.queryKey,pageParam:r,direction:i?`backward`:`forward`,meta:t.options.meta};return u(e),e})(),o=await d(a),{maxPages:s}=t.options;return{pages:ve(e.pages,o,s,i),pageParams:ve(e.pageParams,r,s,i)}};if(i&&a.length){let e=i===`backward`,t=e?Te:we,n={pages:a,pageParams:o};s=await f(n,t(r,n),e)}else{let t=e??a.length;do{let e=c===0?o[0]===void 0?r.initialPageParam:o[0]:we(r,s);if(c>0&&e==null)break;s=await f(s,e),c++}while(c<t)}return s};t.fetchFn=t.options.persister?()=>t.options.persister?.(l,{client:t.client,queryKey:t.queryKey,meta:t.options.meta,signal:t.signal},n):l}}}function we(e,{pages:t,pageParams:n}){let r=t.length-1;return t.length>0?e.getNextPageParam(t[r],t,n[r],n):void 0}function Te(e,{pages:t,pageParams:n}){return t.length>0?e.getPreviousPageParam?.(t[0],t,n[0],n):void 0}var Ee=function(e){setTimeout(e,0)},et=function(){let e=[],t=0,n=e=>{e()},r=e=>{e()},i=Ee,a=r=>{t?e.push(r):i(()=>{n(r)})},o=()=>{let t=e;e=[],t.length&&i(()=>{r(()=>{t.forEach(e=>{n(e)})})})};return{batch:e=>{let n;t++;try{n=e()}finally{--t||o()}return n},batchCalls:e=>(...t)=>{a(()=>{e(...t)})},schedule:a,setNotifyFunction:e=>{n=e},setBatchNotifyFunction:e=>{r=e},setScheduler:e=>{i=e}}}(),tt=class{#e;destroy(){this.clearGcTimeout()}scheduleGc(){this.clearGcTimeout(),re(this.gcTime)&&(this.#e=E.setTimeout(()=>{this.optionalRemove()},this.gcTime))}updateGcTime(e){this.gcTime=Math.max(this.gcTime||0,e??(Ce()?1/0:3e5))}clearGcTimeout(){this.#e!==void 0&&(E.clearTimeout(this.#e),this.#e=void 0)}},nt=new class extends w{#e=!0;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e(!0),n=()=>e(!1);return window.addEventListener(`online`,t,!1),window.addEventListener(`offline`,n,!1),()=>{window.removeEventListener(`online`,t),window.removeEventListener(`offline`,n)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(this.setOnline.bind(this))}setOnline(e){this.#e!==e&&(this.#e=e,this.listeners.forEach(t=>{t(e)}))}isOnline(){return this.#e}};function rt(e){return Math.min(1e3*2**e,3e4)}function it(e){return(e??`online`)!==`online`||nt.isOnline()}var at=class extends Error{constructor(e){super(`CancelledError`),this.revert=e?.revert,this.silent=e?.silent}};function ot(e){let t=!1,n=0,r,i=`pending`,a,o,s=new Promise((e,t)=>{a=e,o=t});s.catch(D);let c=()=>i!==`pending`,l=t=>{if(!c()){let n=new at(t);h(n),e.onCancel?.(n)}},u=()=>{t=!0},d=()=>{t=!1},f=()=>ee.isFocused()&&(e.networkMode===`always`||nt.isOnline())&&e.canRun(),p=()=>it(e.networkMode)&&e.canRun(),m=e=>{c()||(r?.(),i=`resolved`,a(e))},h=e=>{c()||(r?.(),i=`rejected`,o(e))},g=t=>new Promise(n=>{r=e=>{(c()||t())&&n(e)},e.onPause?.()}).then(()=>{r=void 0,c()||e.onContinue?.()}),_=()=>{if(c())return;let r,i=n===0?e.initialPromise:void 0;try{r=i??e.fn()}catch(e){r=Promise.reject(e)}Promise.resolve(r).then(m).catch(r=>{if(c())return;let i=e.retry??(Ce()?0:3),a=e.retryDelay??rt,o=typeof a==`function`?a(n,r):a,s=i===!0||typeof i==`number`&&n<i||typeof i==`function`&&i(n,r);t||!s?h(r):(n++,e.onFail?.(n,r),function(e){return new Promise(t=>{E.setTimeout(t,e)})}(o).then(()=>c()||f()?void 0:g(f)).then(()=>{t?h(r):_()}))})};return{promise:s,status:()=>i,cancel:l,continue:()=>(r?.(),s),cancelRetry:u,continueRetry:d,canStart:p,start:()=>(p()?_():g(p).then(_),s)}}var st=class extends tt{#e;#t;#n;#r;#i;#a;#o;#s;#c;constructor(e){super(),this.#c=!1,this.#s=e.defaultOptions,this.setOptions(e.options),this.observers=[],this.#i=e.client,this.#r=this.#i.getQueryCache(),this.queryKey=e.queryKey,this.queryHash=e.queryHash,this.#t=ut(this.options),this.state=e.state??this.#t,this.scheduleGc()}get meta(){return this.options.meta}get queryType(){return this.#e}get promise(){return this.#a?.promise}setOptions(e){if(this.options={...this.#s,...e},e?._type&&(this.#e=e._type),this.updateGcTime(this.options.gcTime),this.state&&this.state.data===void 0){let e=ut(this.options);e.data!==void 0&&(this.setState(lt(e.data,e.dataUpdatedAt)),this.#t=e)}}optionalRemove(){!this.observers.length&&this.state.fetchStatus===`idle`&&this.#r.remove(this)}setData(e,t){let n=ge(this.state.data,e,this.options);return this.#u({data:n,type:`success`,dataUpdatedAt:t?.updatedAt,manual:t?.manual}),n}setState(e){this.#u({type:`setState`,state:e})}cancel(e){let t=this.#a?.promise;return this.#a?.cancel(e),t?t.then(D).catch(D):Promise.resolve()}destroy(){this.cancel({silent:!0}),super.destroy()}get resetState(){return this.#t}reset(){this.destroy(),this.setState(this.resetState)}isActive(){return this.observers.some(e=>O(e.options.enabled,this)!==!1)}isDisabled(){return this.getObserversCount()>0?!this.isActive():this.options.queryFn===k||!this.isFetched()}isFetched(){return this.state.dataUpdateCount+this.state.errorUpdateCount>0}isStatic(){return this.state.data!==void 0&&this.getObserversCount()>0&&this.observers.some(e=>O(e.options.staleTime,this)===`static`)}isStale(){return this.getObserversCount()>0?this.observers.some(e=>e.getCurrentResult().isStale):this.state.data===void 0||this.state.isInvalidated}isStaleByTime(e=0){return this.state.data===void 0?!0:e===`static`?!1:this.state.isInvalidated?!0:!ie(this.state.dataUpdatedAt,e)}onFocus(){this.observers.find(e=>e.shouldFetchOnWindowFocus())?.refetch({cancelRefetch:!1}),this.#a?.continue()}onOnline(){this.observers.find(e=>e.shouldFetchOnReconnect())?.refetch({cancelRefetch:!1}),this.#a?.continue()}addObserver(e){this.observers.includes(e)||(this.observers.push(e),this.clearGcTimeout(),this.#r.notify({type:`observerAdded`,query:this,observer:e}))}removeObserver(e){let t=this.observers.indexOf(e);t!==-1&&(this.observers.splice(t,1),this.observers.length||(this.#a&&(this.#c||this.state.fetchStatus===`paused`&&this.state.status===`pending`?this.#a.cancel({revert:!0}):this.#a.cancelRetry()),this.#l()),this.#r.notify({type:`observerRemoved`,query:this,observer:e}))}getObserversCount(){return this.observers.length}invalidate(){this.state.isInvalidated||this.#u({type:`invalidate`})}async fetch(e,t){if(this.state.fetchStatus!==`idle`&&this.#a?.status()!==`rejected`){if(this.state.data!==void 0&&t?.cancelRefetch)this.cancel({silent:!0});else if(this.#a&&this.#o)return this.#a.continueRetry(),this.#o}if(e&&this.setOptions(e),!this.options.queryFn){let e=this.observers.find(e=>e.options.queryFn);e&&this.setOptions(e.options)}let n=new AbortController,r=e=>{Object.defineProperties(e,{[be]:{value:n.signal,enumerable:!0},signal:{enumerable:!0,get:()=>(this.#c=!0,n.signal)}})},i=()=>{let e=A(this.options,t),n=(()=>{let e={client:this.#i,queryKey:this.queryKey,meta:this.meta};return r(e),e})();return this.#c=!1,this.options.persister?this.options.persister(e,n,this):e(n)},a=(()=>{let e={fetchOptions:t,options:this.options,queryKey:this.queryKey,client:this.#i,state:this.state,fetchFn:i};return r(e),e})();(this.#e===`infinite`?j(this.options.pages):this.options.behavior)?.onFetch(a,this),this.#n=this.state,(this.state.fetchStatus===`idle`||this.state.fetchMeta!==a.fetchOptions?.meta)&&this.#u({type:`fetch`,meta:a.fetchOptions?.meta});let o=this.#a=ot({initialPromise:t?.initialPromise,fn:a.fetchFn,onCancel:e=>{e instanceof at&&e.revert&&this.setState({...this.#n,fetchStatus:`idle`}),n.abort()},onFail:(e,t)=>{this.#u({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#u({type:`pause`})},onContinue:()=>{this.#u({type:`continue`})},retry:a.options.retry,retryDelay:a.options.retryDelay,networkMode:a.options.networkMode,canRun:()=>!0}),s=(async()=>{try{let e=await o.promise;if(e===void 0)throw Error(`${this.queryHash} data is undefined`);return this.setData(e),this.#r.config.onSuccess?.(e,this),this.#r.config.onSettled?.(e,this.state.error,this),e}catch(e){if(e instanceof at){if(e.silent){if(this.#a!==o&&this.#o)return this.#o;throw e}if(e.revert){if(this.state.data===void 0)throw e;return this.state.data}}throw this.#u({type:`error`,error:e}),this.#r.config.onError?.(e,this),this.#r.config.onSettled?.(this.state.data,e,this),e}finally{this.#a===o&&(this.#a=void 0,this.#o=void 0),this.#l()}})();return this.#o=s,o.start(),s}#l(){this.#r.get(this.queryHash)===this&&this.scheduleGc()}#u(e){let t=t=>{switch(e.type){case`failed`:return{...t,fetchFailureCount:e.failureCount,fetchFailureReason:e.error};case`pause`:return{...t,fetchStatus:`paused`};case`continue`:return{...t,fetchStatus:`fetching`};case`fetch`:return{...t,...ct(t.data,this.options),fetchMeta:e.meta??null};case`success`:{let n={...t,...lt(e.data,e.dataUpdatedAt),dataUpdateCount:t.dataUpdateCount+1,...!e.manual&&{fetchStatus:`idle`,fetchFailureCount:0,fetchFailureReason:null}};return this.#n=e.manual?n:void 0,n}case`error`:{let n=e.error;return{...t,error:n,errorUpdateCount:t.errorUpdateCount+1,errorUpdatedAt:Date.now(),fetchFailureCount:t.fetchFailureCount+1,fetchFailureReason:n,fetchStatus:`idle`,status:`error`,isInvalidated:!0}}case`invalidate`:return{...t,isInvalidated:!0};case`setState`:return{...t,...e.state}}};this.state=t(this.state),et.batch(()=>{this.observers.slice().forEach(e=>{e.onQueryUpdate()}),this.#r.notify({query:this,type:`updated`,action:e})})}};function ct(e,t){return{fetchFailureCount:0,fetchFailureReason:null,fetchStatus:it(t.networkMode)?`fetching`:`paused`,...e===void 0&&{error:null,status:`pending`}}}function lt(e,t){return{data:e,dataUpdatedAt:t??Date.now(),error:null,isInvalidated:!1,status:`success`}}function ut(e){let t=typeof e.initialData==`function`?e.initialData():e.initialData,n=t!==void 0,r=n?typeof e.initialDataUpdatedAt==`function`?e.initialDataUpdatedAt():e.initialDataUpdatedAt:0;return{data:t,dataUpdateCount:0,dataUpdatedAt:n?r??Date.now():0,error:null,errorUpdateCount:0,errorUpdatedAt:0,fetchFailureCount:0,fetchFailureReason:null,fetchMeta:null,isInvalidated:!1,status:n?`success`:`pending`,fetchStatus:`idle`}}var dt=class extends w{#e;#t=void 0;#n=void 0;#r=void 0;#i;#a;#o;#s;#c;#l;#u;#d;#f;#p=new Set;constructor(e,t){super(),this.options=t,this.#e=e,this.#a=null,this.bindMethods(),this.setOptions(t)}bindMethods(){this.refetch=this.refetch.bind(this)}onSubscribe(){this.listeners.size===1&&(this.#t.addObserver(this),ft(this.#t,this.options)?this.#m():this.updateResult(),this.#y())}onUnsubscribe(){this.hasListeners()||this.destroy()}shouldFetchOnReconnect(){return pt(this.#t,this.options,this.options.refetchOnReconnect)}shouldFetchOnWindowFocus(){return pt(this.#t,this.options,this.options.refetchOnWindowFocus)}destroy(){this.listeners=new Set,this.#b(),this.#x(),this.#t.removeObserver(this)}setOptions(e){let t=this.options,n=this.#t;if(this.options=this.#e.defaultQueryOptions(e),this.options.enabled!==void 0&&typeof this.options.enabled!=`boolean`&&typeof this.options.enabled!=`function`&&typeof O(this.options.enabled,this.#t)!=`boolean`)throw Error(`Expected enabled to be a boolean or a callback that returns a boolean`);this.#S(),this.#t.setOptions(this.options),t._defaulted&&!fe(this.options,t)&&this.#e.getQueryCache().notify({type:`observerOptionsUpdated`,query:this.#t,observer:this});let r=this.hasListeners();r&&mt(this.#t,n,this.options,t)&&this.#m(),this.updateResult(),r&&(this.#t!==n||O(this.options.enabled,this.#t)!==O(t.enabled,this.#t)||O(this.options.staleTime,this.#t)!==O(t.staleTime,this.#t))&&this.#g();let i=this.#_();r&&(this.#t!==n||O(this.options.enabled,this.#t)!==O(t.enabled,this.#t)||i!==this.#f)&&this.#v(i)}getOptimisticResult(e){let t=this.#e.getQueryCache().build(this.#e,e),n=this.createResult(t,e);return fe(this.getCurrentResult(),n)||(this.#r=n,this.#i=e),n}getCurrentResult(){return this.#r}trackResult(e,t){return new Proxy(e,{get:(e,n)=>(this.trackProp(n),t?.(n),Reflect.get(e,n))})}trackProp(e){this.#p.add(e)}getCurrentQuery(){return this.#t}refetch({...e}={}){return this.fetch({...e})}fetchOptimistic(e){let t=this.#e.defaultQueryOptions(e),n=this.#e.getQueryCache().build(this.#e,t),r=()=>{},i,a=new Promise(e=>{i=e,r=this.#e.getQueryCache().subscribe(i=>{i.type===`updated`&&i.query.queryHash===n.queryHash&&n.state.data!==void 0&&(r(),e(this.createResult(n,t)))})});return Promise.race([n.fetch(t).then(()=>{let e=this.createResult(n,t);return i?.(e),e}).finally(()=>{r()}),a])}fetch(e){return this.#m({...e,cancelRefetch:e.cancelRefetch??!0}).then(()=>(this.updateResult(),this.#r))}#m(e){this.#S();let t=this.#t.fetch(this.options,e);return e?.throwOnError||(t=t.catch(D)),t}#h(e){return!Ce()&&O(this.options.enabled,this.#t)!==!1&&re(e)}#g(){this.#b();let e=O(this.options.staleTime,this.#t);if(this.#r.isStale||!this.#h(e))return;let t=ie(this.#r.dataUpdatedAt,e)+1;this.#u=E.setTimeout(()=>{this.#r.isStale||this.updateResult()},t)}#_(){return O(this.options.refetchInterval,this.#t)??!1}#v(e){this.#x(),this.#f=e,this.#f!==0&&this.#h(this.#f)&&(this.#d=E.setInterval(()=>{(this.options.refetchIntervalInBackground||ee.isFocused())&&this.#m()},this.#f))}#y(){this.#g(),this.#v(this.#_())}#b(){this.#u!==void 0&&(E.clearTimeout(this.#u),this.#u=void 0)}#x(){this.#d!==void 0&&(E.clearInterval(this.#d),this.#d=void 0)}createResult(e,t){let n=this.#t,r=this.options,i=this.#r,a=this.#i,o=e===n?this.#n:e.state,{state:s}=e,c={...s},l=!1,u;if(t._optimisticResults){let i=this.hasListeners(),a=!i&&ft(e,t),o=i&&mt(e,n,t,r);(a||o)&&(c={...c,...ct(s.data,e.options)}),t._optimisticResults===`isRestoring`&&(c.fetchStatus=`idle`)}let{error:d,errorUpdatedAt:f,status:p}=c;u=c.data;let m=!1;if(t.placeholderData!==void 0&&u===void 0&&p===`pending`){let e,n=i?.isPlaceholderData&&t.placeholderData===a?.placeholderData;n?(e=i.data,m=!0):e=typeof t.placeholderData==`function`?t.placeholderData(this.#l?.state.data,this.#l):t.placeholderData,(n||e!==void 0)&&(p=`success`,u=ge(t.select&&!m?this.#s:i?.data,e,t),l=!0)}if(t.select&&u!==void 0&&!m){if(u===this.#s&&t.select===this.#o)u=this.#c;else try{this.#o=t.select,this.#s=u,u=t.select(u),u=ge(i?.data,u,t),this.#c=u,this.#a=null}catch(e){this.#a=e}}else u===void 0&&(this.#s=void 0,this.#a=null);this.#a&&(d=this.#a,u=this.#c,f=i?.error===d?i.errorUpdatedAt:Date.now(),p=`error`,l=!1);let h=c.fetchStatus===`fetching`,g=p===`pending`,_=p===`error`,v=g&&h,y=u!==void 0;return{status:p,fetchStatus:c.fetchStatus,isPending:g,isSuccess:p===`success`,isError:_,isInitialLoading:v,isLoading:v,data:u,dataUpdatedAt:c.dataUpdatedAt,error:d,errorUpdatedAt:f,failureCount:c.fetchFailureCount,failureReason:c.fetchFailureReason,errorUpdateCount:c.errorUpdateCount,isFetched:e.isFetched(),isFetchedAfterMount:c.dataUpdateCount>o.dataUpdateCount||c.errorUpdateCount>o.errorUpdateCount,isFetching:h,isRefetching:h&&!g,isLoadingError:_&&!y,isPaused:c.fetchStatus===`paused`,isPlaceholderData:l,isRefetchError:_&&y,isStale:ht(e,t),refetch:this.refetch,isEnabled:O(t.enabled,e)!==!1}}updateResult(){let e=this.#r,t=this.createResult(this.#t,this.options);if(this.#i=this.options,this.#t.state.data!==void 0&&(this.#l=this.#t),fe(t,e))return;this.#r=t;let n=(()=>{if(!e)return!0;let{notifyOnChangeProps:t}=this.options,n=typeof t==`function`?t():t;if(n===`all`||!n&&!this.#p.size||this.options.throwOnError&&this.#r.error!==e.error)return!0;for(let t of n??this.#p)if(this.#r[t]!==e[t])return!0;return!1})();et.batch(()=>{n&&this.listeners.forEach(e=>{e(this.#r)}),this.#e.getQueryCache().notify({query:this.#t,type:`observerResultsUpdated`})})}#S(){let e=this.#e.getQueryCache().build(this.#e,this.options);if(e===this.#t)return;let t=this.#t;this.#t=e,this.#n=e.state,this.hasListeners()&&(t?.removeObserver(this),e.addObserver(this))}onQueryUpdate(){this.updateResult(),this.hasListeners()&&this.#y()}};function ft(e,t){return function(e,t){return O(t.enabled,e)!==!1&&e.state.data===void 0&&(e.state.status!==`error`||O(t.retryOnMount,e)!==!1)}(e,t)||e.state.data!==void 0&&pt(e,t,t.refetchOnMount)}function pt(e,t,n){if(O(t.enabled,e)!==!1&&O(t.staleTime,e)!==`static`){let r=O(n,e);return r===`always`||r!==!1&&ht(e,t)}return!1}function mt(e,t,n,r){return(e!==t||O(r.enabled,e)===!1)&&(!n.suspense||e.state.status!==`error`)&&ht(e,n)}function ht(e,t){return O(t.enabled,e)!==!1&&e.isStaleByTime(O(t.staleTime,e))}var gt=class extends tt{#e;#t;#n;#r;constructor(e){super(),this.#e=e.client,this.mutationId=e.mutationId,this.#n=e.mutationCache,this.#t=[],this.state=e.state||_t(),this.setOptions(e.options),this.scheduleGc()}setOptions(e){this.options=e,this.updateGcTime(this.options.gcTime)}get meta(){return this.options.meta}addObserver(e){this.#t.includes(e)||(this.#t.push(e),this.clearGcTimeout(),this.#n.notify({type:`observerAdded`,mutation:this,observer:e}))}removeObserver(e){this.#t=this.#t.filter(t=>t!==e),this.#n.has(this)&&this.scheduleGc(),this.#n.notify({type:`observerRemoved`,mutation:this,observer:e})}optionalRemove(){this.#t.length||(this.state.status===`pending`?this.scheduleGc():this.#n.remove(this))}continue(){return this.#r?.continue()??(this.state.status===`pending`?this.execute(this.state.variables):Promise.resolve())}async execute(e){let t=()=>{this.#i({type:`continue`})},n={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey},r=this.#r=ot({fn:()=>this.options.mutationFn?this.options.mutationFn(e,n):Promise.reject(Error(`No mutationFn found`)),onFail:(e,t)=>{this.#i({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#i({type:`pause`})},onContinue:t,retry:this.options.retry??0,retryDelay:this.options.retryDelay,networkMode:this.options.networkMode,canRun:()=>this.#n.canRun(this)}),i=this.state.status===`pending`,a=!r.canStart();try{if(i)t();else{this.#i({type:`pending`,variables:e,isPaused:a}),this.#n.config.onMutate&&await this.#n.config.onMutate(e,this,n);let t=await this.options.onMutate?.(e,n);t!==this.state.context&&this.#i({type:`pending`,context:t,variables:e,isPaused:a})}this.state.isPaused&&r.canStart()&&t();let o=await r.start();return await this.#n.config.onSuccess?.(o,e,this.state.context,this,n),await this.options.onSuccess?.(o,e,this.state.context,n),await this.#n.config.onSettled?.(o,null,this.state.variables,this.state.context,this,n),await this.options.onSettled?.(o,null,e,this.state.context,n),this.#i({type:`success`,data:o}),o}catch(t){try{await this.#n.config.onError?.(t,e,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onError?.(t,e,this.state.context,n)}catch(e){Promise.reject(e)}try{await this.#n.config.onSettled?.(void 0,t,this.state.variables,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onSettled?.(void 0,t,e,this.state.context,n)}catch(e){Promise.reject(e)}throw this.#i({type:`error`,error:t}),t}finally{this.#r===r&&(this.#r=void 0),this.#n.runNext(this)}}#i(e){let t=t=>{switch(e.type){case`failed`:return{...t,failureCount:e.failureCount,failureReason:e.error};case`pause`:return{...t,isPaused:!0};case`continue`:return{...t,isPaused:!1};case`pending`:return{...t,context:e.context,data:void 0,failureCount:0,failureReason:null,error:null,isPaused:e.isPaused,status:`pending`,variables:e.variables,submittedAt:Date.now()};case`success`:return{...t,data:e.data,failureCount:0,failureReason:null,error:null,status:`success`,isPaused:!1};case`error`:return{...t,data:void 0,error:e.error,failureCount:t.failureCount+1,failureReason:e.error,isPaused:!1,status:`error`}}};this.state=t(this.state),et.batch(()=>{this.#t.forEach(t=>{t.onMutationUpdate(e)}),this.#n.notify({mutation:this,type:`updated`,action:e})})}};function _t(){return{context:void 0,data:void 0,error:null,failureCount:0,failureReason:null,isPaused:!1,status:`idle`,variables:void 0,submittedAt:0}}var vt=class extends w{#e;#t;#n;constructor(e={}){super(),this.config=e,this.#e=new Set,this.#t=new Map,this.#n=0}build(e,t,n){let r=new gt({client:e,mutationCache:this,mutationId:++this.#n,options:e.defaultMutationOptions(t),state:n});return this.add(r),r}add(e){this.#e.add(e);let t=yt(e);if(typeof t==`string`){let n=this.#t.get(t);n?n.push(e):this.#t.set(t,[e])}this.notify({type:`added`,mutation:e})}remove(e){if(this.#e.delete(e)){e.destroy();let t=yt(e);if(typeof t==`string`){let n=this.#t.get(t);if(n){if(n.length>1){let t=n.indexOf(e);t!==-1&&n.splice(t,1)}else n[0]===e&&this.#t.delete(t)}}}this.notify({type:`removed`,mutation:e})}has(e){return this.#e.has(e)}canRun(e){let t=yt(e);if(typeof t==`string`){let n=this.#t.get(t)?.find(e=>e.state.status===`pending`);return!n||n===e}return!0}runNext(e){let t=yt(e);return typeof t==`string`?(this.#t.get(t)?.find(t=>t!==e&&t.state.isPaused))?.continue()??Promise.resolve():Promise.resolve()}clear(){et.batch(()=>{let e=this.getAll();this.#e.clear(),this.#t.clear(),e.forEach(e=>e.destroy()),e.forEach(e=>{this.notify({type:`removed`,mutation:e})})})}getAll(){return Array.from(this.#e)}find(e){let t={exact:!0,...e};return this.getAll().find(e=>oe(t,e))}findAll(e={}){return this.getAll().filter(t=>oe(e,t))}notify(e){et.batch(()=>{this.listeners.forEach(t=>{t(e)})})}resumePausedMutations(){let e=this.getAll().filter(e=>e.state.isPaused);return et.batch(()=>Promise.all(e.map(e=>e.continue().catch(D))))}};function yt(e){return e.options.scope?.id}var bt=class extends w{#e;#t=void 0;#n;#r;constructor(e,t){super(),this.#e=e,this.setOptions(t),this.bindMethods(),this.#i()}bindMethods(){this.mutate=this.mutate.bind(this),this.reset=this.reset.bind(this)}setOptions(e){let t=this.options;this.options=this.#e.defaultMutationOptions(e),t&&!fe(this.options,t)&&this.#e.getMutationCache().notify({type:`observerOptionsUpdated`,mutation:this.#n,observer:this}),t?.mutationKey&&this.options.mutationKey&&ce(t.mutationKey)!==ce(this.options.mutationKey)?this.reset():this.#n?.state.status===`pending`&&this.#n.setOptions(this.options)}onSubscribe(){this.listeners.size===1&&this.#n&&(this.#n.addObserver(this),this.#i())}onUnsubscribe(){this.hasListeners()||this.#n?.removeObserver(this)}onMutationUpdate(e){this.#i(),this.#a(e)}getCurrentResult(){return this.#t}reset(){this.#n?.removeObserver(this),this.#n=void 0,this.#i(),this.#a()}mutate(e,t){return this.#r=t,this.#n?.removeObserver(this),this.#n=this.#e.getMutationCache().build(this.#e,this.options),this.#n.addObserver(this),this.#n.execute(e)}#i(){let e=this.#n?.state??_t();this.#t={...e,isPending:e.status===`pending`,isSuccess:e.status===`success`,isError:e.status===`error`,isIdle:e.status===`idle`,mutate:this.mutate,reset:this.reset}}#a(e){et.batch(()=>{let t=this.#r;if(t&&this.hasListeners()){let n=this.#t.variables,r=this.#t.context,i={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey};if(e?.type===`success`){try{t.onSuccess?.(e.data,n,r,i)}catch(e){Promise.reject(e)}try{t.onSettled?.(e.data,null,n,r,i)}catch(e){Promise.reject(e)}}else if(e?.type===`error`){try{t.onError?.(e.error,n,r,i)}catch(e){Promise.reject(e)}try{t.onSettled?.(void 0,e.error,n,r,i)}catch(e){Promise.reject(e)}}}this.listeners.forEach(e=>{e(this.#t)})})}};function xt(e,t){let n=new Set(t);return e.filter(e=>!n.has(e))}var St=class extends w{#e;#t;#n;#r;#i;#a;#o;#s;#c;#l=[];constructor(e,t,n){super(),this.#e=e,this.#r=n,this.#n=[],this.#i=[],this.#t=[],this.setQueries(t)}onSubscribe(){this.listeners.size===1&&this.#i.forEach(e=>this.#m(e))}onUnsubscribe(){this.listeners.size||this.destroy()}destroy(){this.listeners=new Set,this.#i.forEach(e=>{e.destroy()})}setQueries(e,t){this.#n=e,this.#r=t,et.batch(()=>{let e=this.#i,t=this.#p(this.#n);t.forEach(e=>e.observer.setOptions(e.defaultedQueryOptions));let n=t.map(e=>e.observer),r=n.map(e=>e.getCurrentResult()),i=e.length!==n.length,a=n.some((t,n)=>t!==e[n]),o=i||a,s=o?!0:r.some((e,t)=>{let n=this.#t[t];return!n||!fe(e,n)});(o||s)&&(o&&(this.#l=t,this.#i=n),this.#t=r,this.hasListeners()&&(o&&(xt(e,n).forEach(e=>{e.destroy()}),xt(n,e).forEach(e=>this.#m(e))),this.#g()))})}getCurrentResult(){return this.#t}getQueries(){return this.#i.map(e=>e.getCurrentQuery())}getObservers(){return this.#i}getOptimisticResult(e,t){let n=this.#p(e),r=n.map(e=>e.observer.getOptimisticResult(e.defaultedQueryOptions));n.length===this.#i.length&&n.some((e,t)=>e.observer.getCurrentResult()!==this.#t[t])&&n.every((e,t)=>e.observer===this.#i[t])&&(this.#t=n.map(e=>e.observer.getCurrentResult()));let i=n.map(e=>e.defaultedQueryOptions.queryHash);return[r,e=>this.#d(e??r,t,i),()=>this.#u(r,n)]}#u(e,t){let n=new Set;return t.map((r,i)=>{let a=e[i];return r.defaultedQueryOptions.notifyOnChangeProps?a:r.observer.trackResult(a,e=>{n.has(e)||(n.add(e),t.forEach(t=>{t.observer.trackProp(e)}))})})}#d(e,t,n){if(t){let r=this.#c,i=n!==void 0&&r!==void 0&&(r.length!==n.length||n.some((e,t)=>e!==r[t]));return(this.#t!==this.#s||i||t!==this.#o)&&(this.#o=t,this.#s=this.#t,n!==void 0&&(this.#c=n),this.#a=de(this.#a,t(e))),this.#a}return e}#f(){return!this.#r?.combine||this.#i.some((e,t)=>{let n=this.#t[t];return e.options.suspense&&n?.data===void 0||!!n?.isError&&!n.isFetching&&ye(e.options.throwOnError,[n.error,e.getCurrentQuery()])})}#p(e){let t=new Map;this.#i.forEach(e=>{let n=e.options.queryHash;if(!n)return;let r=t.get(n);r?r.push(e):t.set(n,[e])});let n=[];return e.forEach(e=>{let r=this.#e.defaultQueryOptions(e),i=t.get(r.queryHash)?.shift()??new dt(this.#e,r);n.push({defaultedQueryOptions:r,observer:i})}),n}#m(e){e.subscribe(t=>{this.#h(e,t)})}#h(e,t){let n=this.#i.indexOf(e);n!==-1&&(this.#t=this.#t.slice(),this.#t[n]=t,this.#g())}#g(){if(this.hasListeners()){let e=this.#f(),t=this.#a,n=e?t:this.#d(this.#u(this.#t,this.#l),this.#r?.combine,this.#l.map(e=>e.defaultedQueryOptions.queryHash));(e||t!==n)&&et.batch(()=>{this.listeners.forEach(e=>{e(this.#t)})})}}},Ct=class extends w{#e;constructor(e={}){super(),this.config=e,this.#e=new Map}build(e,t,n){let r=t.queryKey,i=t.queryHash??se(r,t),a=this.get(i);return a||(a=new st({client:e,queryKey:r,queryHash:i,options:e.defaultQueryOptions(t),state:n,defaultOptions:e.getQueryDefaults(r)}),this.add(a)),a}add(e){this.#e.has(e.queryHash)||(this.#e.set(e.queryHash,e),this.notify({type:`added`,query:e}))}remove(e){this.#e.get(e.queryHash)===e&&(e.destroy(),this.#e.delete(e.queryHash),this.notify({type:`removed`,query:e}))}clear(){et.batch(()=>{this.getAll().forEach(e=>{this.remove(e)})})}get(e){return this.#e.get(e)}getAll(){return[...this.#e.values()]}find(e){let t={exact:!0,...e};return this.getAll().find(e=>ae(t,e))}findAll(e={}){let t=this.getAll();return Object.keys(e).length>0?t.filter(t=>ae(e,t)):t}notify(e){et.batch(()=>{this.listeners.forEach(t=>{t(e)})})}onFocus(){et.batch(()=>{this.getAll().forEach(e=>{e.onFocus()})})}onOnline(){et.batch(()=>{this.getAll().forEach(e=>{e.onOnline()})})}},wt=class{#e;#t;#n;#r;#i;#a;#o;#s;constructor(e={}){this.#e=e.queryCache||new Ct,this.#t=e.mutationCache||new vt,this.#n=e.defaultOptions||{},this.#r=new Map,this.#i=new Map,this.#a=0}mount(){this.#a++,this.#a===1&&(this.#o=ee.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onFocus())}),this.#s=nt.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onOnline())}))}unmount(){this.#a--,this.#a===0&&(this.#o?.(),this.#o=void 0,this.#s?.(),this.#s=void 0)}isFetching(e){return this.#e.findAll({...e,fetchStatus:`fetching`}).length}isMutating(e){return this.#t.findAll({...e,status:`pending`}).length}getQueryData(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state.data}ensureQueryData(e){let t=this.defaultQueryOptions(e),n=this.#e.build(this,t),r=n.state.data;return r===void 0?this.fetchQuery(e):(e.revalidateIfStale&&n.isStaleByTime(O(t.staleTime,n))&&this.prefetchQuery(t),Promise.resolve(r))}getQueriesData(e){return this.#e.findAll(e).map(({queryKey:e,state:t})=>[e,t.data])}setQueryData(e,t,n){let r=this.defaultQueryOptions({queryKey:e}),i=ne(t,this.#e.get(r.queryHash)?.state.data);if(i!==void 0)return this.#e.build(this,r).setData(i,{...n,manual:!0})}setQueriesData(e,t,n){return et.batch(()=>this.#e.findAll(e).map(({queryKey:e})=>[e,this.setQueryData(e,t,n)]))}getQueryState(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state}removeQueries(e){let t=this.#e;et.batch(()=>{t.findAll(e).forEach(e=>{t.remove(e)})})}resetQueries(e,t){let n=this.#e;return et.batch(()=>{let r=n.findAll(e),i=new Set(r);return r.forEach(e=>{e.reset()}),this.refetchQueries({type:`active`,predicate:e=>i.has(e)},t)})}cancelQueries(e,t={}){let n={revert:!0,...t},r=et.batch(()=>this.#e.findAll(e).map(e=>e.cancel(n)));return Promise.all(r).then(D).catch(D)}invalidateQueries(e,t={}){return et.batch(()=>(this.#e.findAll(e).forEach(e=>{e.invalidate()}),e?.refetchType===`none`?Promise.resolve():this.refetchQueries({...e,type:e?.refetchType??e?.type??`active`},t)))}refetchQueries(e,t={}){let n={...t,cancelRefetch:t.cancelRefetch??!0},r=et.batch(()=>this.#e.findAll(e).filter(e=>!e.isDisabled()&&!e.isStatic()).map(e=>{let t=e.fetch(void 0,n),r=e.state.fetchStatus===`paused`;return(!n.throwOnError||r)&&(t=t.catch(D)),r?Promise.resolve():t}));return Promise.all(r).then(D)}async query(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t),r=n.isStaleByTime(O(t.staleTime,n))?await n.fetch(t):n.state.data,i=t.select;return i?i(r):r}fetchQuery(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t);return n.isStaleByTime(O(t.staleTime,n))?n.fetch(t):Promise.resolve(n.state.data)}prefetchQuery(e){return this.fetchQuery(e).then(D).catch(D)}infiniteQuery(e){return e._type=`infinite`,this.query(e)}fetchInfiniteQuery(e){return e._type=`infinite`,this.fetchQuery(e)}prefetchInfiniteQuery(e){return this.fetchInfiniteQuery(e).then(D).catch(D)}ensureInfiniteQueryData(e){return e._type=`infinite`,this.ensureQueryData(e)}resumePausedMutations(){return nt.isOnline()?this.#t.resumePausedMutations():Promise.resolve()}getQueryCache(){return this.#e}getMutationCache(){return this.#t}getDefaultOptions(){return this.#n}setDefaultOptions(e){this.#n=e}setQueryDefaults(e,t){this.#r.set(ce(e),{queryKey:e,defaultOptions:t})}getQueryDefaults(e){let t=[...this.#r.values()],n={};return t.forEach(t=>{le(e,t.queryKey)&&Object.assign(n,t.defaultOptions)}),n}setMutationDefaults(e,t){this.#i.set(ce(e),{mutationKey:e,defaultOptions:t})}getMutationDefaults(e){let t=[...this.#i.values()],n={};return t.forEach(t=>{le(e,t.mutationKey)&&Object.assign(n,t.defaultOptions)}),n}defaultQueryOptions(e){if(e._defaulted)return e;let t={...this.#n.queries,...this.getQueryDefaults(e.queryKey),...e,_defaulted:!0};return t.queryHash||=se(t.queryKey,t),t.refetchOnReconnect===void 0&&(t.refetchOnReconnect=t.networkMode!==`always`),t.throwOnError===void 0&&(t.throwOnError=!!t.suspense),!t.networkMode&&t.persister&&(t.networkMode=`offlineFirst`),t.queryFn===k&&(t.enabled=!1),t}defaultMutationOptions(e){return e?._defaulted?e:{...this.#n.mutations,...e?.mutationKey&&this.getMutationDefaults(e.mutationKey),...e,_defaulted:!0}}clear(){this.#e.clear(),this.#t.clear()}},Tt=(e,t,n)=>{let r=n?.state.status===`error`&&typeof e.throwOnError==`function`?ye(e.throwOnError,[n.state.error,n]):e.throwOnError;(e.suspense||r)&&(t.isReset()||(e.retryOnMount=!1))},Et=e=>{f.useEffect(()=>{e.clearReset()},[e])},en=({result:e,errorResetBoundary:t,throwOnError:n,query:r,suspense:i})=>e.isError&&!t.isReset()&&!e.isFetching&&r&&(i&&e.data===void 0||ye(n,[e.error,r])),tn=e=>{if(e.suspense){let t=1e3,n=e=>e===`static`?e:Math.max(e??t,t),r=e.staleTime;e.staleTime=typeof r==`function`?(...e)=>n(r(...e)):n(r),typeof e.gcTime==`number`&&(e.gcTime=Math.max(e.gcTime,t))}},nn=(e,t)=>e?.suspense&&t.isPending,rn=(e,t,n)=>t.fetchOptimistic(e).catch(()=>{n.clearReset()});function an({queries:e,...t},n){let r=b(n),i=h(),a=C(),o=t.subscribed!==!1,s=f.useMemo(()=>e.map(e=>{let t=r.defaultQueryOptions(e);return t._optimisticResults=i?`isRestoring`:o?`optimistic`:void 0,t}),[e,r,i,o]);s.forEach(e=>{tn(e);let t=r.getQueryCache().get(e.queryHash);Tt(e,a,t)}),Et(a);let[c]=f.useState(()=>new St(r,s,t)),[l,u,d]=c.getOptimisticResult(s,t.combine);f.useEffect(()=>{c.setQueries(s,t)},[s,t,c]);let p=!i&&o;f.useSyncExternalStore(f.useCallback(e=>p?c.subscribe(et.batchCalls(e)):D,[c,p]),()=>c.getCurrentResult(),()=>c.getCurrentResult());let m=l.some((e,t)=>nn(s[t],e))?l.flatMap((e,t)=>{let n=s[t];return n&&nn(n,e)?rn(n,new dt(r,n),a):[]}):[];if(m.length>0)throw Promise.all(m);let g=l.find((e,t)=>{let n=s[t];return n&&en({result:e,errorResetBoundary:a,throwOnError:n.throwOnError,query:r.getQueryCache().get(n.queryHash),suspense:n.suspense})});if(g)throw g.error;return u(d())}function on(e,t,n){let r=h(),i=C(),a=b(n),o=a.defaultQueryOptions(e),s=a.getQueryCache().get(o.queryHash),c=e.subscribed!==!1;o._optimisticResults=r?`isRestoring`:c?`optimistic`:void 0,tn(o),Tt(o,i,s),Et(i);let[l]=f.useState(()=>new t(a,o)),u=l.getOptimisticResult(o);f.useEffect(()=>{l.setOptions(o)},[o,l]);let d=!r&&c;if(f.useSyncExternalStore(f.useCallback(e=>{let t=d?l.subscribe(et.batchCalls(e)):D;return l.updateResult(),t},[l,d]),()=>l.getCurrentResult(),()=>l.getCurrentResult()),nn(o,u))throw rn(o,l,i);if(en({result:u,errorResetBoundary:i,throwOnError:o.throwOnError,query:s,suspense:o.suspense}))throw u.error;return o.notifyOnChangeProps?u:l.trackResult(u)}function sn(e,t){return on(e,dt,t)}function cn(e,t){let n=b(t),[r]=f.useState(()=>new bt(n,e));f.useEffect(()=>{r.setOptions(e)},[r,e]);let i=f.useSyncExternalStore(f.useCallback(e=>r.subscribe(et.batchCalls(e)),[r]),()=>r.getCurrentResult(),()=>r.getCurrentResult()),a=f.useCallback((...e)=>{r.mutate(e[0],e[1]).catch(D)},[r]);if(i.error&&ye(r.options.throwOnError,[i.error]))throw i.error;return{...i,mutate:a,mutateAsync:i.mutate}}var ln=e=>(e.match(/\d+[xX]\d+|[A-Z]?[a-z]+|[A-Z]|\d+/g)??[]).join(`-`).toLowerCase();function un(e,t,n=[]){if(t==null)throw Error(`[lucide]: iconNode is required when icon name is used`);return{name:ln(e),size:24,node:t,...n.length>0?{aliases:n}:{}}}var dn=e=>{let t=``,n=!1;for(let r of e)r===`-`||r===`_`||r<=` `?n=t.length>0:(t.length===0?t+=r.toLowerCase():t+=n?r.toUpperCase():r,n=!1);return t},fn=e=>{let t=dn(e);return t.charAt(0).toUpperCase()+t.slice(1)},pn=(...e)=>{let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of n.split(/\s+/))e&&t.add(e);return[...t].join(` `)},mn={xmlns:`http://www.w3.org/2000/svg`,width:24,height:24,viewBox:`0 0 24 24`,fill:`none`,stroke:`currentColor`,"stroke-width":2,"stroke-linecap":`round`,"stroke-linejoin":`round`};function hn(e){return e!=null}function gn(e,t={}){let n=t.attributeNames??{},r=e=>n[e]??e,i=e.size??e.width??mn.width,a=e.size??e.height??mn.height,o=e.aliases?.filter(e=>typeof e==`string`&&e.trim()!==``).map(e=>`lucide-${e}`)??[],s=[...e.name?[`lucide-${e.name}`]:[],...o],c=t.className?.split(` `).filter(Boolean)??[],l=t.includeDefaultClasses===!1?pn(...c):pn(`lucide`,...s,...c),u=t.strokeWidth??mn[`stroke-width`];if(t.absoluteStrokeWidth){let n=Number(u)*Number(e.size??e.width??mn.width)/Number(t.size??t.width??mn.width);Number.isFinite(n)&&(u=n)}return[`svg`,{...Object.entries(mn).reduce((e,[t,n])=>(e[r(t)]=n,e),{}),...`color`in t&&t.color&&{[r(`stroke`)]:t.color},...`size`in t&&hn(t.size)&&{[r(`width`)]:t.size,[r(`height`)]:t.size},...`width`in t&&hn(t.width)&&{[r(`width`)]:t.width},...`height`in t&&hn(t.height)&&{[r(`height`)]:t.height},[r(`stroke-width`)]:u,...l&&{[r(`class`)]:l},[r(`viewBox`)]:`0 0 ${i} ${a}`,...t.hasA11yProp===!1?{[r(`aria-hidden`)]:`true`}:{},...`attributes`in t&&t.attributes},e.node.map(e=>{let[n,i,a]=e,o=t.nonScalingStroke?{[r(`vector-effect`)]:`non-scaling-stroke`,...i}:i;return a?[n,o,a]:[n,o]})]}function _n(e,t={}){return gn(e,{...t,attributeNames:{...t.attributeNames,class:`className`,"stroke-width":`strokeWidth`,"stroke-linecap":`strokeLinecap`,"stroke-linejoin":`strokeLinejoin`,"vector-effect":`vectorEffect`}})}var vn=e=>{if(typeof e!=`object`||!e)return!1;for(let t in e)if(Object.prototype.hasOwnProperty.call(e,t)&&(t.startsWith(`aria-`)||t===`role`||t===`title`)&&e[t]!=null)return!0;return!1},yn=f.createContext({}),bn=()=>f.useContext(yn),xn=f.forwardRef(({color:e,size:t,width:n,height:r,strokeWidth:i,absoluteStrokeWidth:a,nonScalingStroke:o,className:s=``,children:c,iconNode:l=[],icon:u={node:l,aliases:[],size:24},...d},p)=>{let{size:m=24,strokeWidth:h=2,absoluteStrokeWidth:g=!1,nonScalingStroke:_=!1,color:v=`currentColor`,className:y=``}=bn()??{},b=vn(d),[x,S,C=[]]=_n(u,{color:e??v,width:n??t??m,height:r??t??m,strokeWidth:i??h,absoluteStrokeWidth:a??g,nonScalingStroke:o??_,className:pn(y,s),hasA11yProp:b,attributes:d});return f.createElement(x,{ref:p,...S},[...C.map(([e,t])=>f.createElement(e,t)),...Array.isArray(c)?c:[c]])});function M(e,t=[],n=[]){let r=typeof e==`string`?un(e,t,n):e,i=f.forwardRef(({className:e,...t},n)=>f.createElement(xn,{ref:n,icon:r,className:e,...t}));return r.name&&(i.displayName=fn(r.name)),i}var Sn={name:`alarm-clock`,size:24,node:[[`circle`,{cx:`12`,cy:`13`,r:`8`,key:`3y4lt7`}],[`path`,{d:`M12 9v4l2 2`,key:`1c63tq`}],[`path`,{d:`M5 3 2 6`,key:`18tl5t`}],[`path`,{d:`m22 6-3-3`,key:`1opdir`}],[`path`,{d:`M6.38 18.7 4 21`,key:`17xu3x`}],[`path`,{d:`M17.64 18.67 20 21`,key:`kv2oe2`}]]};Sn.node;var Cn=M(Sn),wn={name:`app-window`,size:24,node:[[`rect`,{x:`2`,y:`4`,width:`20`,height:`16`,rx:`2`,key:`izxlao`}],[`path`,{d:`M14 4v4`,key:`o72zus`}],[`path`,{d:`M18 4v4`,key:`3b56o8`}],[`path`,{d:`M2 8h20`,key:`d11cs7`}]]};wn.node;var Tn=M(wn),En={name:`boxes`,size:24,node:[[`path`,{d:`M2.97 12.92A2 2 0 0 0 2 14.63v3.24a2 2 0 0 0 .97 1.71l3 1.8a2 2 0 0 0 2.06 0L12 19v-5.5l-5-3z`,key:`1qlbk4`}],[`path`,{d:`m7 16.5-4.74-2.85`,key:`1o9zyk`}],[`path`,{d:`m7 16.5 5-3`,key:`va8pkn`}],[`path`,{d:`M7 16.5v5.17`,key:`jnp8gn`}],[`path`,{d:`M12 13.5V19l3.97 2.38a2 2 0 0 0 2.06 0l3-1.8a2 2 0 0 0 .97-1.71v-3.24a2 2 0 0 0-.97-1.71L17 10.5z`,key:`5rf302`}],[`path`,{d:`m17 16.5-5-3`,key:`8arw3v`}],[`path`,{d:`m17 16.5 4.74-2.85`,key:`8rfmw`}],[`path`,{d:`M17 16.5v5.17`,key:`k6z78m`}],[`path`,{d:`M7.97 4.42A2 2 0 0 0 7 6.13v4.37l5 3 5-3V6.13a2 2 0 0 0-.97-1.71l-3-1.8a2 2 0 0 0-2.06 0z`,key:`l0qva1`}],[`path`,{d:`M12 8 7.26 5.15`,key:`1vbdud`}],[`path`,{d:`m12 8 4.74-2.85`,key:`3rx089`}],[`path`,{d:`M12 13.5V8`,key:`1io7kd`}]]};En.node;var er=M(En),tr={name:`braces`,size:24,node:[[`path`,{d:`M8 3H7a2 2 0 0 0-2 2v5a2 2 0 0 1-2 2 2 2 0 0 1 2 2v5c0 1.1.9 2 2 2h1`,key:`ezmyqa`}],[`path`,{d:`M16 21h1a2 2 0 0 0 2-2v-5c0-1.1.9-2 2-2a2 2 0 0 1-2-2V5a2 2 0 0 0-2-2h-1`,key:`e1hn23`}]],aliases:[`curly-braces`]};tr.node;var nr=M(tr),rr={name:`chart-column`,size:24,node:[[`path`,{d:`M3 3v16a2 2 0 0 0 2 2h16`,key:`c24i48`}],[`path`,{d:`M18 17V9`,key:`2bz60n`}],[`path`,{d:`M13 17V5`,key:`1frdt8`}],[`path`,{d:`M8 17v-3`,key:`17ska0`}]],aliases:[`bar-chart-3`]};rr.node;var ir=M(rr),ar={name:`check`,size:24,node:[[`path`,{d:`M20 6 9 17l-5-5`,key:`1gmf2c`}]]};ar.node;var or=M(ar),sr={name:`chevron-down`,size:24,node:[[`path`,{d:`m6 9 6 6 6-6`,key:`qrunsl`}]]};sr.node;var cr=M(sr),lr={name:`chevron-right`,size:24,node:[[`path`,{d:`m9 18 6-6-6-6`,key:`mthhwq`}]]};lr.node;var ur=M(lr),dr={name:`circle-exclamation-point`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}],[`line`,{x1:`12`,x2:`12`,y1:`8`,y2:`12`,key:`1pkeuh`}],[`line`,{x1:`12`,x2:`12.01`,y1:`16`,y2:`16`,key:`4dfq90`}]],aliases:[`alert-circle`,`circle-alert`]};dr.node;var fr=M(dr),pr={name:`circle-user-round`,size:24,node:[[`path`,{d:`M17.925 20.056a6 6 0 0 0-11.851.001`,key:`z69sun`}],[`circle`,{cx:`12`,cy:`11`,r:`4`,key:`1gt34v`}],[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}]],aliases:[`user-circle-2`]};pr.node;var mr=M(pr),hr={name:`clipboard-list`,size:24,node:[[`rect`,{width:`8`,height:`4`,x:`8`,y:`2`,rx:`1`,ry:`1`,key:`tgr4d6`}],[`path`,{d:`M16 4h2a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2h2`,key:`116196`}],[`path`,{d:`M12 11h4`,key:`1jrz19`}],[`path`,{d:`M12 16h4`,key:`n85exb`}],[`path`,{d:`M8 11h.01`,key:`1dfujw`}],[`path`,{d:`M8 16h.01`,key:`18s6g9`}]]};hr.node;var gr=M(hr),_r={name:`columns-2`,size:24,node:[[`rect`,{width:`18`,height:`18`,x:`3`,y:`3`,rx:`2`,key:`afitv7`}],[`path`,{d:`M12 3v18`,key:`108xh3`}]],aliases:[`columns`]};_r.node;var vr=M(_r),yr={name:`copy`,size:24,node:[[`rect`,{width:`14`,height:`14`,x:`8`,y:`8`,rx:`2`,ry:`2`,key:`17jyea`}],[`path`,{d:`M4 16c-1.1 0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2`,key:`zix9uf`}]]};yr.node;var br=M(yr),xr={name:`database`,size:24,node:[[`ellipse`,{cx:`12`,cy:`5`,rx:`9`,ry:`3`,key:`msslwz`}],[`path`,{d:`M3 5v14a9 3 0 0 0 18 0V5`,key:`aqi0yr`}],[`path`,{d:`M3 12a9 3 0 0 0 18 0`,key:`115u2b`}]]};xr.node;var N=M(xr),Sr={name:`ellipsis`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`circle`,{cx:`19`,cy:`12`,r:`1`,key:`1wjl8i`}],[`circle`,{cx:`5`,cy:`12`,r:`1`,key:`1pcz8c`}]],aliases:[`more-horizontal`]};Sr.node;var Cr=M(Sr),wr={name:`external-link`,size:24,node:[[`path`,{d:`M15 3h6v6`,key:`1q9fwt`}],[`path`,{d:`M10 14 21 3`,key:`gplh6r`}],[`path`,{d:`M18 13v6a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2h6`,key:`a6xqqp`}]]};wr.node;var Tr=M(wr),Er={name:`file`,size:24,node:[[`path`,{d:`M6 22a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h8a2.4 2.4 0 0 1 1.704.706l3.588 3.588A2.4 2.4 0 0 1 20 8v12a2 2 0 0 1-2 2z`,key:`1oefj6`}],[`path`,{d:`M14 2v5a1 1 0 0 0 1 1h5`,key:`wfsgrz`}]]};Er.node;var ei=M(Er),ti={name:`flag`,size:24,node:[[`path`,{d:`M4 22V4a1 1 0 0 1 .4-.8A6 6 0 0 1 8 2c3 0 5 2 7.333 2q2 0 3.067-.8A1 1 0 0 1 20 4v10a1 1 0 0 1-.4.8A6 6 0 0 1 16 16c-3 0-5-2-8-2a6 6 0 0 0-4 1.528`,key:`1jaruq`}]]};ti.node;var ni=M(ti),ri={name:`folder-tree`,size:24,node:[[`path`,{d:`M20 10a1 1 0 0 0 1-1V6a1 1 0 0 0-1-1h-2.5a1 1 0 0 1-.8-.4l-.9-1.2A1 1 0 0 0 15 3h-2a1 1 0 0 0-1 1v5a1 1 0 0 0 1 1Z`,key:`hod4my`}],[`path`,{d:`M20 21a1 1 0 0 0 1-1v-3a1 1 0 0 0-1-1h-2.9a1 1 0 0 1-.88-.55l-.42-.85a1 1 0 0 0-.92-.6H13a1 1 0 0 0-1 1v5a1 1 0 0 0 1 1Z`,key:`w4yl2u`}],[`path`,{d:`M3 5a2 2 0 0 0 2 2h3`,key:`f2jnh7`}],[`path`,{d:`M3 3v13a2 2 0 0 0 2 2h3`,key:`k8epm1`}]]};ri.node;var ii=M(ri),ai={name:`folder-sync`,size:24,node:[[`path`,{d:`M9 20H4a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2h3.9a2 2 0 0 1 1.69.9l.81 1.2a2 2 0 0 0 1.67.9H20a2 2 0 0 1 2 2v.5`,key:`1dkoa9`}],[`path`,{d:`M12 10v4h4`,key:`1czhmt`}],[`path`,{d:`m12 14 1.535-1.605a5 5 0 0 1 8 1.5`,key:`lvuxfi`}],[`path`,{d:`M22 22v-4h-4`,key:`1ewp4q`}],[`path`,{d:`m22 18-1.535 1.605a5 5 0 0 1-8-1.5`,key:`14ync0`}]]};ai.node;var oi=M(ai),si={name:`folder`,size:24,node:[[`path`,{d:`M20 20a2 2 0 0 0 2-2V8a2 2 0 0 0-2-2h-7.9a2 2 0 0 1-1.69-.9L9.6 3.9A2 2 0 0 0 7.93 3H4a2 2 0 0 0-2 2v13a2 2 0 0 0 2 2Z`,key:`1kt360`}]]};si.node;var ci=M(si),li={name:`keyboard`,size:24,node:[[`path`,{d:`M10 8h.01`,key:`1r9ogq`}],[`path`,{d:`M12 12h.01`,key:`1mp3jc`}],[`path`,{d:`M14 8h.01`,key:`1primd`}],[`path`,{d:`M16 12h.01`,key:`1l6xoz`}],[`path`,{d:`M18 8h.01`,key:`emo2bl`}],[`path`,{d:`M6 8h.01`,key:`x9i8wu`}],[`path`,{d:`M7 16h10`,key:`wp8him`}],[`path`,{d:`M8 12h.01`,key:`czm47f`}],[`rect`,{width:`20`,height:`16`,x:`2`,y:`4`,rx:`2`,key:`18n3k1`}]]};li.node;var ui=M(li),di={name:`layers`,size:24,node:[[`path`,{d:`M12.83 2.18a2 2 0 0 0-1.66 0L2.6 6.08a1 1 0 0 0 0 1.83l8.58 3.91a2 2 0 0 0 1.66 0l8.58-3.9a1 1 0 0 0 0-1.83z`,key:`zw3jo`}],[`path`,{d:`M2 12a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 12`,key:`1wduqc`}],[`path`,{d:`M2 17a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 17`,key:`kqbvx6`}]],aliases:[`layers-3`]};di.node;var fi=M(di),pi={name:`layout-dashboard`,size:24,node:[[`rect`,{width:`7`,height:`9`,x:`3`,y:`3`,rx:`1`,key:`10lvy0`}],[`rect`,{width:`7`,height:`5`,x:`14`,y:`3`,rx:`1`,key:`16une8`}],[`rect`,{width:`7`,height:`9`,x:`14`,y:`12`,rx:`1`,key:`1hutg5`}],[`rect`,{width:`7`,height:`5`,x:`3`,y:`16`,rx:`1`,key:`ldoo1y`}]]};pi.node;var mi=M(pi),hi={name:`loader-circle`,size:24,node:[[`path`,{d:`M21 12a9 9 0 1 1-6.219-8.56`,key:`13zald`}]],aliases:[`loader-2`]};hi.node;var gi=M(hi),_i={name:`lock`,size:24,node:[[`rect`,{width:`18`,height:`11`,x:`3`,y:`11`,rx:`2`,ry:`2`,key:`1w4ew1`}],[`path`,{d:`M7 11V7a5 5 0 0 1 10 0v4`,key:`fwvmzm`}]]};_i.node;var vi=M(_i),yi={name:`megaphone`,size:24,node:[[`path`,{d:`M11 6a13 13 0 0 0 8.4-2.8A1 1 0 0 1 21 4v12a1 1 0 0 1-1.6.8A13 13 0 0 0 11 14H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2z`,key:`q8bfy3`}],[`path`,{d:`M6 14a12 12 0 0 0 2.4 7.2 2 2 0 0 0 3.2-2.4A8 8 0 0 1 10 14`,key:`1853fq`}],[`path`,{d:`M8 6v8`,key:`15ugcq`}]]};yi.node;var bi=M(yi),xi={name:`octagon-exclamation-point`,size:24,node:[[`path`,{d:`M12 16h.01`,key:`1drbdi`}],[`path`,{d:`M12 8v4`,key:`1got3b`}],[`path`,{d:`M15.312 2a2 2 0 0 1 1.414.586l4.688 4.688A2 2 0 0 1 22 8.688v6.624a2 2 0 0 1-.586 1.414l-4.688 4.688a2 2 0 0 1-1.414.586H8.688a2 2 0 0 1-1.414-.586l-4.688-4.688A2 2 0 0 1 2 15.312V8.688a2 2 0 0 1 .586-1.414l4.688-4.688A2 2 0 0 1 8.688 2z`,key:`1fd625`}]],aliases:[`alert-octagon`,`octagon-alert`]};xi.node;var Si=M(xi),Ci={name:`pencil`,size:24,node:[[`path`,{d:`M21.174 6.812a1 1 0 0 0-3.986-3.987L3.842 16.174a2 2 0 0 0-.5.83l-1.321 4.352a.5.5 0 0 0 .623.622l4.353-1.32a2 2 0 0 0 .83-.497z`,key:`1a8usu`}],[`path`,{d:`m15 5 4 4`,key:`1mk7zo`}]]};Ci.node;var wi=M(Ci),Ti={name:`pin`,size:24,node:[[`path`,{d:`M12 17v5`,key:`bb1du9`}],[`path`,{d:`M9 10.76a2 2 0 0 1-1.11 1.79l-1.78.9A2 2 0 0 0 5 15.24V16a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-.76a2 2 0 0 0-1.11-1.79l-1.78-.9A2 2 0 0 1 15 10.76V7a1 1 0 0 1 1-1 2 2 0 0 0 0-4H8a2 2 0 0 0 0 4 1 1 0 0 1 1 1z`,key:`1nkz8b`}]]};Ti.node;var Ei=M(Ti),ea={name:`radio-tower`,size:24,node:[[`path`,{d:`M4.9 16.1C1 12.2 1 5.8 4.9 1.9`,key:`s0qx1y`}],[`path`,{d:`M7.8 4.7a6.14 6.14 0 0 0-.8 7.5`,key:`1idnkw`}],[`circle`,{cx:`12`,cy:`9`,r:`2`,key:`1092wv`}],[`path`,{d:`M16.2 4.8c2 2 2.26 5.11.8 7.47`,key:`ojru2q`}],[`path`,{d:`M19.1 1.9a9.96 9.96 0 0 1 0 14.1`,key:`rhi7fg`}],[`path`,{d:`M9.5 18h5`,key:`mfy3pd`}],[`path`,{d:`m8 22 4-11 4 11`,key:`25yftu`}]]};ea.node;var ta=M(ea),na={name:`search`,size:24,node:[[`path`,{d:`m21 21-4.34-4.34`,key:`14j7rj`}],[`circle`,{cx:`11`,cy:`11`,r:`8`,key:`4ej97u`}]]};na.node;var ra=M(na),ia={name:`settings`,size:24,node:[[`path`,{d:`M9.671 4.136a2.34 2.34 0 0 1 4.659 0 2.34 2.34 0 0 0 3.319 1.915 2.34 2.34 0 0 1 2.33 4.033 2.34 2.34 0 0 0 0 3.831 2.34 2.34 0 0 1-2.33 4.033 2.34 2.34 0 0 0-3.319 1.915 2.34 2.34 0 0 1-4.659 0 2.34 2.34 0 0 0-3.32-1.915 2.34 2.34 0 0 1-2.33-4.033 2.34 2.34 0 0 0 0-3.831A2.34 2.34 0 0 1 6.35 6.051a2.34 2.34 0 0 0 3.319-1.915`,key:`1i5ecw`}],[`circle`,{cx:`12`,cy:`12`,r:`3`,key:`1v7zrd`}]]};ia.node;var aa=M(ia),oa={name:`sigma`,size:24,node:[[`path`,{d:`M18 7V5a1 1 0 0 0-1-1H6.5a.5.5 0 0 0-.4.8l4.5 6a2 2 0 0 1 0 2.4l-4.5 6a.5.5 0 0 0 .4.8H17a1 1 0 0 0 1-1v-2`,key:`wuwx1p`}]]};oa.node;var sa=M(oa),ca={name:`siren`,size:24,node:[[`path`,{d:`M7 18v-6a5 5 0 1 1 10 0v6`,key:`pcx96s`}],[`path`,{d:`M5 21a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-1a2 2 0 0 0-2-2H7a2 2 0 0 0-2 2z`,key:`1b4s83`}],[`path`,{d:`M21 12h1`,key:`jtio3y`}],[`path`,{d:`M18.5 4.5 18 5`,key:`g5sp9y`}],[`path`,{d:`M2 12h1`,key:`1uaihz`}],[`path`,{d:`M12 2v1`,key:`11qlp1`}],[`path`,{d:`m4.929 4.929.707.707`,key:`1i51kw`}],[`path`,{d:`M12 12v6`,key:`3ahymv`}]]};ca.node;var la=M(ca),ua={name:`sun-moon`,size:24,node:[[`path`,{d:`M12 2v2`,key:`tus03m`}],[`path`,{d:`M14.837 16.385a6 6 0 1 1-7.223-7.222c.624-.147.97.66.715 1.248a4 4 0 0 0 5.26 5.259c.589-.255 1.396.09 1.248.715`,key:`xlf6rm`}],[`path`,{d:`M16 12a4 4 0 0 0-4-4`,key:`6vsxu`}],[`path`,{d:`m19 5-1.256 1.256`,key:`1yg6a6`}],[`path`,{d:`M20 12h2`,key:`1q8mjw`}]]};ua.node;var da=M(ua),fa={name:`table-2`,size:24,node:[[`path`,{d:`M3 9h18`,key:`1pudct`}],[`path`,{d:`M9 3v18`,key:`fh3hqa`}],[`rect`,{x:`3`,y:`3`,width:`18`,height:`18`,rx:`2`,key:`h1oib`}]]};fa.node;var pa=M(fa),ma={name:`triangle-exclamation-point`,size:24,node:[[`path`,{d:`m21.73 18-8-14a2 2 0 0 0-3.48 0l-8 14A2 2 0 0 0 4 21h16a2 2 0 0 0 1.73-3`,key:`wmoenq`}],[`path`,{d:`M12 9v4`,key:`juzpu7`}],[`path`,{d:`M12 17h.01`,key:`p32p05`}]],aliases:[`alert-triangle`,`triangle-alert`]};ma.node;var ha=M(ma),ga={name:`view`,size:24,node:[[`path`,{d:`M21 17v2a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-2`,key:`mrq65r`}],[`path`,{d:`M21 7V5a2 2 0 0 0-2-2H5a2 2 0 0 0-2 2v2`,key:`be3xqs`}],[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`path`,{d:`M18.944 12.33a1 1 0 0 0 0-.66 7.5 7.5 0 0 0-13.888 0 1 1 0 0 0 0 .66 7.5 7.5 0 0 0 13.888 0`,key:`11ak4c`}]]};ga.node;var _a=M(ga),va={name:`warehouse`,size:24,node:[[`path`,{d:`M18 21V10a1 1 0 0 0-1-1H7a1 1 0 0 0-1 1v11`,key:`pb2vm6`}],[`path`,{d:`M22 19a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 1.132-1.803l7.95-3.974a2 2 0 0 1 1.837 0l7.948 3.974A2 2 0 0 1 22 8z`,key:`doq5xv`}],[`path`,{d:`M6 13h12`,key:`yf64js`}],[`path`,{d:`M6 17h12`,key:`1jwigz`}]]};va.node;var ya=M(va),ba={name:`workflow`,size:24,node:[[`rect`,{width:`8`,height:`8`,x:`3`,y:`3`,rx:`2`,key:`by2w9f`}],[`path`,{d:`M7 11v4a2 2 0 0 0 2 2h4`,key:`xkn7yn`}],[`rect`,{width:`8`,height:`8`,x:`13`,y:`13`,rx:`2`,key:`1cgmvn`}]]};ba.node;var xa=M(ba),Sa={name:`zap`,size:24,node:[[`path`,{d:`M15.914 4a1.5 1.5 0 0 0-2.474-1.561l-9 9A1.5 1.5 0 0 0 5.5 14h4.002a.5.5 0 0 1 .471.666L8.086 20a1.5 1.5 0 0 0 2.475 1.56l9-9A1.5 1.5 0 0 0 18.5 10h-3.997a.5.5 0 0 1-.472-.667z`,key:`1ozidm`}]]};Sa.node;var Ca=M(Sa),wa=o((e=>{function t(e,t){var n=e.length;for(e.push(t);0<n;){var r=n-1>>>1,a=e[r];if(0<i(a,t))e[r]=t,e[n]=a,n=r;else break}}function n(e){return e.length===0?null:e[0]}function r(e){if(e.length===0)return null;var t=e[0],n=e.pop();if(n!==t){e[0]=n;for(var r=0,a=e.length,o=a>>>1;r<o;){var s=2*(r+1)-1,c=e[s],l=s+1,u=e[l];if(0>i(c,n))l<a&&0>i(u,c)?(e[r]=u,e[l]=n,r=l):(e[r]=c,e[s]=n,r=s);else if(l<a&&0>i(u,n))e[r]=u,e[l]=n,r=l;else break}}return t}function i(e,t){var n=e.sortIndex-t.sortIndex;return n===0?e.id-t.id:n}if(e.unstable_now=void 0,typeof performance==`object`&&typeof performance.now==`function`){var a=performance;e.unstable_now=function(){return a.now()}}else{var o=Date,s=o.now();e.unstable_now=function(){return o.now()-s}}var c=[],l=[],u=1,d=null,f=3,p=!1,m=!1,h=!1,g=!1,_=typeof setTimeout==`function`?setTimeout:null,v=typeof clearTimeout==`function`?clearTimeout:null,y=typeof setImmediate<`u`?setImmediate:null;function b(e){for(var i=n(l);i!==null;){if(i.callback===null)r(l);else if(i.startTime<=e)r(l),i.sortIndex=i.expirationTime,t(c,i);else break;i=n(l)}}function x(e){if(h=!1,b(e),!m){if(n(c)!==null)m=!0,S||(S=!0,te());else{var t=n(l);t!==null&&re(x,t.startTime-e)}}}var S=!1,C=-1,w=5,ee=-1;function T(){return g?!0:!(e.unstable_now()-ee<w)}function E(){if(g=!1,S){var t=e.unstable_now();ee=t;var i=!0;try{e:{m=!1,h&&(h=!1,v(C),C=-1),p=!0;var a=f;try{t:{for(b(t),d=n(c);d!==null&&!(d.expirationTime>t&&T());){var o=d.callback;if(typeof o==`function`){d.callback=null,f=d.priorityLevel;var s=o(d.expirationTime<=t);if(t=e.unstable_now(),typeof s==`function`){d.callback=s,b(t),i=!0;break t}d===n(c)&&r(c),b(t)}else r(c);d=n(c)}if(d!==null)i=!0;else{var u=n(l);u!==null&&re(x,u.startTime-t),i=!1}}break e}finally{d=null,f=a,p=!1}i=void 0}}finally{i?te():S=!1}}}var te;if(typeof y==`function`)te=function(){y(E)};else if(typeof MessageChannel<`u`){var D=new MessageChannel,ne=D.port2;D.port1.onmessage=E,te=function(){ne.postMessage(null)}}else te=function(){_(E,0)};function re(t,n){C=_(function(){t(e.unstable_now())},n)}e.unstable_IdlePriority=5,e.unstable_ImmediatePriority=1,e.unstable_LowPriority=4,e.unstable_NormalPriority=3,e.unstable_Profiling=null,e.unstable_UserBlockingPriority=2,e.unstable_cancelCallback=function(e){e.callback=null},e.unstable_forceFrameRate=function(e){0>e||125<e?console.error(`forceFrameRate takes a positive int between 0 and 125, forcing frame rates higher than 125 fps is not supported`):w=0<e?Math.floor(1e3/e):5},e.unstable_getCurrentPriorityLevel=function(){return f},e.unstable_next=function(e){switch(f){case 1:case 2:case 3:var t=3;break;default:t=f}var n=f;f=t;try{return e()}finally{f=n}},e.unstable_requestPaint=function(){g=!0},e.unstable_runWithPriority=function(e,t){switch(e){case 1:case 2:case 3:case 4:case 5:break;default:e=3}var n=f;f=e;try{return t()}finally{f=n}},e.unstable_scheduleCallback=function(r,i,a){var o=e.unstable_now();switch(typeof a==`object`&&a?(a=a.delay,a=typeof a==`number`&&0<a?o+a:o):a=o,r){case 1:var s=-1;break;case 2:s=250;break;case 5:s=0x3fffffff;break;case 4:s=1e4;break;default:s=5e3}return s=a+s,r={id:u++,callback:i,priorityLevel:r,startTime:a,expirationTime:s,sortIndex:-1},a>o?(r.sortIndex=a,t(l,r),n(c)===null&&r===n(l)&&(h?(v(C),C=-1):h=!0,re(x,a-o))):(r.sortIndex=s,t(c,r),m||p||(m=!0,S||(S=!0,te()))),r},e.unstable_shouldYield=T,e.unstable_wrapCallback=function(e){var t=f;return function(){var n=f;f=t;try{return e.apply(this,arguments)}finally{f=n}}}})),Ta=o(((e,t)=>{t.exports=wa()})),Ea=o((e=>{var t=d();function n(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function r(){}var i={d:{f:r,r:function(){throw Error(n(522))},D:r,C:r,L:r,m:r,X:r,S:r,M:r},p:0,findDOMNode:null},a=Symbol.for(`react.portal`),o=Symbol.for(`react.recoverable`),s=Symbol.for(`react.optimistic_key`),c=t.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;function l(e,t){if(e===`font`)return``;if(typeof t==`string`)return t===`use-credentials`?t:``}e.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=i,e.browser=function(e){return{$$typeof:o,_reason:e}},e.createPortal=function(e,t){var r=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!t||t.nodeType!==1&&t.nodeType!==9&&t.nodeType!==11)throw Error(n(299));return function(e,t,n){var r=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:a,key:r==null?null:r===s?s:``+r,children:e,containerInfo:t,implementation:n}}(e,t,null,r)},e.flushSync=function(e){var t=c.T,n=i.p;try{if(c.T=null,i.p=2,e)return e()}finally{c.T=t,i.p=n,i.d.f()}},e.preconnect=function(e,t){typeof e==`string`&&(t?(t=t.crossOrigin,t=typeof t==`string`?t===`use-credentials`?t:``:void 0):t=null,i.d.C(e,t))},e.prefetchDNS=function(e){typeof e==`string`&&i.d.D(e)},e.preinit=function(e,t){if(typeof e==`string`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin),a=typeof t.integrity==`string`?t.integrity:void 0,o=typeof t.fetchPriority==`string`?t.fetchPriority:void 0;n===`style`?i.d.S(e,typeof t.precedence==`string`?t.precedence:void 0,{crossOrigin:r,integrity:a,fetchPriority:o}):n===`script`&&i.d.X(e,{crossOrigin:r,integrity:a,fetchPriority:o,nonce:typeof t.nonce==`string`?t.nonce:void 0})}},e.preinitModule=function(e,t){if(typeof e==`string`){if(typeof t==`object`&&t){if(t.as==null||t.as===`script`){var n=l(t.as,t.crossOrigin);i.d.M(e,{crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}}else t??i.d.M(e)}},e.preload=function(e,t){if(typeof e==`string`&&typeof t==`object`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin);i.d.L(e,n,{crossOrigin:r,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,type:typeof t.type==`string`?t.type:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0,referrerPolicy:typeof t.referrerPolicy==`string`?t.referrerPolicy:void 0,imageSrcSet:typeof t.imageSrcSet==`string`?t.imageSrcSet:void 0,imageSizes:typeof t.imageSizes==`string`?t.imageSizes:void 0,media:typeof t.media==`string`?t.media:void 0})}},e.preloadModule=function(e,t){if(typeof e==`string`){if(t){var n=l(t.as,t.crossOrigin);i.d.m(e,{as:typeof t.as==`string`&&t.as!==`script`?t.as:void 0,crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}else i.d.m(e)}},e.requestFormReset=function(e){i.d.r(e)},e.unstable_batchedUpdates=function(e,t){return e(t)},e.useFormState=function(e,t,n){return c.H.useFormState(e,t,n)},e.useFormStatus=function(){return c.H.useHostTransitionStatus()},e.version=`19.3.1`})),eo=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=Ea()})),to=o((e=>{var t=Ta(),n=d(),r=eo();function i(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function a(e){for(var t=e,n=t;n&&!n.alternate;)(t=n).flags&4098&&(e=t.return),n=t.return;for(;t.return;)t=t.return;return t.tag===3?e:null}function o(e){if(e.tag===13){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function s(e){if(e.tag===31){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function c(e){if(a(e)!==e)throw Error(i(188))}function l(e){var t=e.alternate;if(!t){if((t=a(e))===null)throw Error(i(188));return t===e?e:null}for(var n=e,r=t;;){var o=n.return;if(o===null)break;var s=o.alternate;if(s===null){if((r=o.return)!==null){n=r;continue}break}if(o.child===s.child){for(s=o.child;s;){if(s===n)return c(o),e;if(s===r)return c(o),t;s=s.sibling}throw Error(i(188))}if(n.return!==r.return)n=o,r=s;else{for(var l=!1,u=o.child;u;){if(u===n){l=!0,n=o,r=s;break}if(u===r){l=!0,r=o,n=s;break}u=u.sibling}if(!l){for(u=s.child;u;){if(u===n){l=!0,n=s,r=o;break}if(u===r){l=!0,r=s,n=o;break}u=u.sibling}if(!l)throw Error(i(189))}}if(n.alternate!==r)throw Error(i(190))}if(n.tag!==3)throw Error(i(188));return n.stateNode.current===n?e:t}function u(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e;for(e=e.child;e!==null;){if((t=u(e))!==null)return t;e=e.sibling}return null}function f(e,t,n,r,i,a){for(;e!==null;){if((e.tag===5||e.tag===27||e.tag===6)&&n(e,r,i,a)||(e.tag!==22||e.memoizedState===null)&&(t||e.tag!==5&&e.tag!==27)&&f(e.child,t,n,r,i,a))return!0;e=e.sibling}return!1}function p(e){for(e=e.return;e!==null;){if(e.tag===3||e.tag===5||e.tag===27)return e;e=e.return}return null}function m(e){var t=!1;for(e=e.return;e!==null&&(e.tag===4&&(t=!0),e.tag!==3&&e.tag!==5&&e.tag!==27);)e=e.return;return t}function h(e){var t=[null,null],n=p(e);return n===null||g(t,e,n.child,{foundSelf:!1}),t}function g(e,t,n,r){for(;n!==null;){if(n===t)r.foundSelf=!0;else if(n.tag===5||n.tag===27||n.tag===6){if(r.foundSelf)return e[1]=n,!0;e[0]=n}else if((n.tag!==22||n.memoizedState===null)&&g(e,t,n.child,r))return!0;n=n.sibling}return!1}function _(e){switch(e.tag){case 5:case 27:case 6:return e.stateNode;case 3:return e.stateNode.containerInfo;default:throw Error(i(559))}}var v=null,y=null;function b(e,t,n){return e===n||e===t&&(v=e,!0)}function x(e,t,n){return e===n?(y=e,!1):e===t&&(y!==null&&(v=e),!0)}function S(e){if(e===null)return null;do e=e===null?null:e.return;while(e&&e.tag!==5&&e.tag!==27&&e.tag!==3);return e||null}function C(e,t,n){for(var r=0,i=e;i;i=n(i))r++;i=0;for(var a=t;a;a=n(a))i++;for(;0<r-i;)e=n(e),r--;for(;0<i-r;)t=n(t),i--;for(;r--;){if(e===t||t!==null&&e===t.alternate)return e;e=n(e),t=n(t)}return null}var w=Object.assign,ee=Symbol.for(`react.element`),T=Symbol.for(`react.transitional.element`),E=Symbol.for(`react.portal`),te=Symbol.for(`react.fragment`),D=Symbol.for(`react.strict_mode`),ne=Symbol.for(`react.profiler`),re=Symbol.for(`react.consumer`),ie=Symbol.for(`react.context`),O=Symbol.for(`react.forward_ref`),ae=Symbol.for(`react.suspense`),oe=Symbol.for(`react.suspense_list`),se=Symbol.for(`react.memo`),ce=Symbol.for(`react.lazy`),le=Symbol.for(`react.activity`),ue=Symbol.for(`react.legacy_hidden`),de=Symbol.for(`react.memo_cache_sentinel`),fe=Symbol.for(`react.view_transition`),pe=Symbol.for(`react.recoverable`),me=Symbol.iterator;function he(e){return typeof e!=`object`||!e?null:typeof(e=me&&e[me]||e[`@@iterator`])==`function`?e:null}var ge=Symbol.for(`react.client.reference`);function _e(e){if(e==null)return null;if(typeof e==`function`)return e.$$typeof===ge?null:e.displayName||e.name||null;if(typeof e==`string`)return e;switch(e){case te:return`Fragment`;case ne:return`Profiler`;case D:return`StrictMode`;case ae:return`Suspense`;case oe:return`SuspenseList`;case le:return`Activity`;case fe:return`ViewTransition`}if(typeof e==`object`)switch(e.$$typeof){case E:return`Portal`;case ie:return e.displayName||`Context`;case re:return(e._context.displayName||`Context`)+`.Consumer`;case O:var t=e.render;return e=e.displayName,e||=(e=t.displayName||t.name||``)===``?`ForwardRef`:`ForwardRef(`+e+`)`;case se:return(t=e.displayName||null)===null?_e(e.type)||`Memo`:t;case ce:t=e._payload,e=e._init;try{return _e(e(t))}catch{}}return null}var ve=Array.isArray,k=n.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,A=r.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,ye={pending:!1,data:null,method:null,action:null},be=[],xe=-1;function Se(e){return{current:e}}function Ce(e){0>xe||(e.current=be[xe],be[xe]=null,xe--)}function j(e,t){xe++,be[xe]=e.current,e.current=t}var we=Se(null),Te=Se(null),Ee=Se(null),et=Se(null);function tt(e,t){switch(j(Ee,t),j(Te,e),j(we,null),t.nodeType){case 9:case 11:e=(e=t.documentElement)&&(e=e.namespaceURI)?ob(e):0;break;default:if(e=t.tagName,t=t.namespaceURI)t=ob(t),e=sb(t,e);else switch(e){case`svg`:e=1;break;case`math`:e=2;break;default:e=0}}Ce(we),j(we,e)}function nt(){Ce(we),Ce(Te),Ce(Ee)}function rt(e){var t=e.memoizedState;t!==null&&(v5._currentValue=t.memoizedState,j(et,e)),t=we.current;var n=sb(t,e.type);t!==n&&(j(Te,e),j(we,n))}function it(e){Te.current===e&&(Ce(we),Ce(Te)),et.current===e&&(Ce(et),v5._currentValue=ye)}var at,ot;function st(e){if(at===void 0)try{throw Error()}catch(e){var t=e.stack.trim().match(/\n( *(at )?)/);at=t&&t[1]||``,ot=-1<e.stack.indexOf(`
    at`)?` (<anonymous>)`:-1<e.stack.indexOf(`@`)?`@unknown:0:0`:``}return`
`+at+e+ot}var ct=!1;function lt(e,t){if(!e||ct)return``;ct=!0;var n=Error.prepareStackTrace;Error.prepareStackTrace=void 0;try{var r={DetermineComponentFrameRoot:function(){try{if(t){var n=function(){throw Error()};if(Object.defineProperty(n.prototype,"props",{set:function(){throw Error()}}),typeof Reflect==`object`&&Reflect.construct){try{Reflect.construct(n,[])}catch(e){var r=e}Reflect.construct(e,[],n)}else{try{n.call()}catch(e){r=e}n=!1;try{var i=Object.getOwnPropertyDescriptor(e.prototype,`props`);Object.defineProperty(e.prototype,"props",{configurable:!0,set:function(){throw Error()}}),n=!0,new e}finally{n&&(i===void 0?delete e.prototype.props:Object.defineProperty(e.prototype,"props",i))}}}else{try{throw Error()}catch(e){r=e}(n=e())&&typeof n.catch==`function`&&n.catch(function(){})}}catch(e){if(e&&r&&typeof e.stack==`string`)return[e.stack,r.stack]}return[null,null]}};r.DetermineComponentFrameRoot.displayName=`DetermineComponentFrameRoot`;var i=Object.getOwnPropertyDescriptor(r.DetermineComponentFrameRoot,`name`);i&&i.configurable&&Object.defineProperty(r.DetermineComponentFrameRoot,"name",{value:`DetermineComponentFrameRoot`});var a=r.DetermineComponentFrameRoot(),o=a[0],s=a[1];if(o&&s){var c=o.split(`
`),l=s.split(`
`);for(i=r=0;r<c.length&&!c[r].includes(`DetermineComponentFrameRoot`);)r++;for(;i<l.length&&!l[i].includes(`DetermineComponentFrameRoot`);)i++;if(r===c.length||i===l.length)for(r=c.length-1,i=l.length-1;1<=r&&0<=i&&c[r]!==l[i];)i--;for(;1<=r&&0<=i;r--,i--)if(c[r]!==l[i]){if(r!==1||i!==1)do if(r--,i--,0>i||c[r]!==l[i]){var u=`
`+c[r].replace(` at new `,` at `);return e.displayName&&u.includes(`<anonymous>`)&&(u=u.replace(`<anonymous>`,e.displayName)),u}while(1<=r&&0<=i);break}}}finally{ct=!1,Error.prepareStackTrace=n}return(n=e?e.displayName||e.name:``)?st(n):``}function ut(e,t){switch(e.tag){case 26:case 27:case 5:return st(e.type);case 16:return st(`Lazy`);case 13:return e.child!==t&&t!==null?st(`Suspense Fallback`):st(`Suspense`);case 19:return st(`SuspenseList`);case 0:case 15:return lt(e.type,!1);case 11:return lt(e.type.render,!1);case 1:return lt(e.type,!0);case 31:return st(`Activity`);case 30:return st(`ViewTransition`);default:return``}}function dt(e){try{var t=``,n=null;do t+=ut(e,n),n=e,e=e.return;while(e);return t}catch(e){return`
Error generating stack: `+e.message+`
`+e.stack}}var ft=Object.prototype.hasOwnProperty,pt=t.unstable_scheduleCallback,mt=t.unstable_cancelCallback,ht=t.unstable_shouldYield,gt=t.unstable_requestPaint,_t=t.unstable_now,vt=t.unstable_getCurrentPriorityLevel,yt=t.unstable_ImmediatePriority,bt=t.unstable_UserBlockingPriority,xt=t.unstable_NormalPriority,St=t.unstable_LowPriority,Ct=t.unstable_IdlePriority,wt=t.log,Tt=t.unstable_setDisableYieldValue,Et=null,en=null;function tn(e){if(typeof wt==`function`&&Tt(e),en&&typeof en.setStrictMode==`function`)try{en.setStrictMode(Et,e)}catch{}}var nn=Math.clz32?Math.clz32:function(e){return(e>>>=0)==0?32:31-(rn(e)/an|0)|0},rn=Math.log,an=Math.LN2,on=256,sn=262144,cn=4194304;function ln(e){var t=e&42;if(t!==0)return t;switch(e&-e){case 1:return 1;case 2:return 2;case 4:return 4;case 8:return 8;case 16:return 16;case 32:return 32;case 64:return 64;case 128:return 128;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:return e&-e;case 262144:case 524288:case 1048576:case 2097152:return e&3932160;case 4194304:case 8388608:case 16777216:case 33554432:return e&62914560;case 67108864:return 67108864;case 0x8000000:return 0x8000000;case 268435456:return 268435456;case 536870912:return 536870912;case 0x40000000:return 0;default:return e}}function un(e,t,n){var r=e.pendingLanes;if(r===0)return 0;var i=0,a=e.suspendedLanes,o=e.pingedLanes;e=e.warmLanes;var s=r&0x7ffffff;return s===0?(s=r&~a)===0?o===0?n||(n=r&~e)!==0&&(i=ln(n)):i=ln(o):i=ln(s):(r=s&~a)===0?(o&=s)===0?n||(n=s&~e)!==0&&(i=ln(n)):i=ln(o):i=ln(r),i===0?0:t!==0&&t!==i&&(t&a)===0&&(a=i&-i,n=t&-t,a>=n||a===32&&n&4194048)?t:i}function dn(e,t){return(e.pendingLanes&~(e.suspendedLanes&~e.pingedLanes)&t)===0}function fn(e,t){t&8&&(t|=t&32);var n=e.entangledLanes;if(n!==0)for(e=e.entanglements,n&=t;0<n;){var r=31-nn(n),i=1<<r;t|=e[r],n&=~i}return t}function pn(e,t){switch(e){case 1:case 2:case 4:case 8:case 64:return t+250;case 16:case 32:case 128:case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:return t+5e3;default:return-1}}function mn(){var e=cn;return!((cn<<=1)&62914560)&&(cn=4194304),e}function hn(e){for(var t=[],n=0;31>n;n++)t.push(e);return t}function gn(e,t){e.pendingLanes|=t,t!==268435456&&(e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0)}function _n(e,t,n,r,i,a){var o=e.pendingLanes;e.pendingLanes=n,e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0,e.expiredLanes&=n,e.entangledLanes&=n,e.errorRecoveryDisabledLanes&=n,e.shellSuspendCounter=0;var s=e.entanglements,c=e.expirationTimes,l=e.hiddenUpdates;for(n=o&~n;0<n;){var u=31-nn(n),d=1<<u;s[u]=0,c[u]=-1;var f=l[u];if(f!==null)for(l[u]=null,u=0;u<f.length;u++){var p=f[u];p!==null&&(p.lane&=-536870913)}n&=~d}r!==0&&vn(e,r,0),a!==0&&i===0&&e.tag!==0&&(e.suspendedLanes|=a&~(o&~t))}function vn(e,t,n){e.pendingLanes|=t,e.suspendedLanes&=~t;var r=31-nn(t);e.entangledLanes|=t,e.entanglements[r]=e.entanglements[r]|0x40000000|n&261930}function yn(e,t){var n=e.entangledLanes|=t;for(e=e.entanglements;n;){var r=31-nn(n),i=1<<r;i&t|e[r]&t&&(e[r]|=t),n&=~i}}function bn(e,t){var n=t&-t;return((n=n&42?1:xn(n))&(e.suspendedLanes|t))===0?n:0}function xn(e){switch(e){case 2:e=1;break;case 8:e=4;break;case 32:e=16;break;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:case 4194304:case 8388608:case 16777216:case 33554432:e=128;break;case 268435456:e=0x8000000;break;default:e=0}return e}function M(e){return e&=-e,2<e?8<e?e&0x7ffffff?32:268435456:8:2}function Sn(){var e=A.p;return e===0?(e=window.event)===void 0?32:o7(e.type):e}function Cn(e,t){var n=A.p;try{return A.p=e,t()}finally{A.p=n}}var wn=Math.random().toString(36).slice(2),Tn=`__reactFiber$`+wn,En=`__reactProps$`+wn,er=`__reactContainer$`+wn,tr=`__reactEvents$`+wn,nr=`__reactListeners$`+wn,rr=`__reactHandles$`+wn,ir=`__reactResources$`+wn,ar=`__reactMarker$`+wn,or=`__reactLoad$`+wn;function sr(e){delete e[Tn],delete e[En],delete e[nr],delete e[rr]}function cr(e){var t;if(t=e[Tn])return t;for(var n=e.parentNode;n;){if(t=n[er]||n[Tn]){if(n=t.alternate,t.child!==null||n!==null&&n.child!==null)for(e=ox(e);e!==null;){if(n=e[Tn])return n;e=ox(e)}return t}e=n,n=e.parentNode}return null}function lr(e){if(e=e[Tn]||e[er]){var t=e.tag;if(t===5||t===6||t===13||t===31||t===26||t===27||t===3)return e}return null}function ur(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e.stateNode;throw Error(i(33))}function dr(e){var t=e[ir];return t||=e[ir]={hoistableStyles:new Map,hoistableScripts:new Map}}function fr(e){e[ar]=!0}function pr(e){e[or]=void 0}var mr=new Set,hr={};function gr(e,t){_r(e,t),_r(e+`Capture`,t)}function _r(e,t){for(hr[e]=t,e=0;e<t.length;e++)mr.add(t[e])}var vr=RegExp(`^[:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD][:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD\\-.0-9\\u00B7\\u0300-\\u036F\\u203F-\\u2040]*$`),yr={},br={};function xr(e){return ft.call(br,e)?!0:ft.call(yr,e)?!1:vr.test(e)?br[e]=!0:(yr[e]=!0,!1)}var N=!1;function Sr(){var e=N;return N=!1,e}function Cr(e,t,n){if(xr(t)){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:e.removeAttribute(t);return;case`boolean`:var r=t.toLowerCase().slice(0,5);if(r!==`data-`&&r!==`aria-`){e.removeAttribute(t);return}}e.setAttribute(t,n)}}}function wr(e,t,n){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(t);return}e.setAttribute(t,n)}}function Tr(e,t,n,r){if(r===null)e.removeAttribute(n);else{switch(typeof r){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(n);return}e.setAttributeNS(t,n,r)}}function Er(e){switch(typeof e){case`bigint`:case`boolean`:case`number`:case`string`:case`undefined`:case`object`:return e;default:return``}}function ei(e){var t=e.type;return(e=e.nodeName)&&e.toLowerCase()===`input`&&(t===`checkbox`||t===`radio`)}function ti(e,t,n){var r=Object.getOwnPropertyDescriptor(e.constructor.prototype,t);if(!e.hasOwnProperty(t)&&r!==void 0&&typeof r.get==`function`&&typeof r.set==`function`){var i=r.get,a=r.set;return Object.defineProperty(e,t,{configurable:!0,get:function(){return i.call(this)},set:function(e){n=``+e,a.call(this,e)}}),Object.defineProperty(e,t,{enumerable:r.enumerable}),{getValue:function(){return n},setValue:function(e){n=``+e},stopTracking:function(){e._valueTracker=null,delete e[t]}}}}function ni(e){if(!e._valueTracker){var t=ei(e)?`checked`:`value`;e._valueTracker=ti(e,t,``+e[t])}}function ri(e){if(!e)return!1;var t=e._valueTracker;if(!t)return!0;var n=t.getValue(),r=``;return e&&(r=ei(e)?e.checked?`true`:`false`:e.value),(e=r)!==n&&(t.setValue(e),!0)}var ii=/[\n"\\]/g;function ai(e){return e.replace(ii,function(e){return`\\`+e.charCodeAt(0).toString(16)+` `})}function oi(e,t,n,r,i,a,o,s){e.name=``,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`?e.type=o:e.removeAttribute(`type`),t==null?o!==`submit`&&o!==`reset`||e.removeAttribute(`value`):o===`number`?(t===0&&e.value===``||e.value!=t)&&(e.value=``+Er(t)):e.value!==``+Er(t)&&(e.value=``+Er(t)),t==null?n==null?r!=null&&e.removeAttribute(`value`):ci(e,Er(n)):o===`number`&&e.value==t?ci(e,Er(e.value)):ci(e,Er(t)),i==null&&a!=null&&(e.defaultChecked=!!a),i!=null&&(e.checked=i&&typeof i!=`function`&&typeof i!=`symbol`),s!=null&&typeof s!=`function`&&typeof s!=`symbol`&&typeof s!=`boolean`?e.name=``+Er(s):e.removeAttribute(`name`)}function si(e,t,n,r,i,a,o,s){if(a!=null&&typeof a!=`function`&&typeof a!=`symbol`&&typeof a!=`boolean`&&(e.type=a),t!=null||n!=null){if(!(a!==`submit`&&a!==`reset`||t!=null)){ni(e);return}n=n==null?``:``+Er(n),t=t==null?n:``+Er(t),s||t===e.value||(e.value=t),e.defaultValue=t}r??=i,r=typeof r!=`function`&&typeof r!=`symbol`&&!!r,e.checked=s?e.checked:!!r,e.defaultChecked=!!r,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`&&(e.name=o),ni(e)}function ci(e,t){e.defaultValue!==``+t&&(e.defaultValue=``+t)}function li(e,t,n,r){if(e=e.options,t){t={};for(var i=0;i<n.length;i++)t[`$`+n[i]]=!0;for(n=0;n<e.length;n++)i=t.hasOwnProperty(`$`+e[n].value),e[n].selected!==i&&(e[n].selected=i),i&&r&&(e[n].defaultSelected=!0)}else{for(n=``+Er(n),t=null,i=0;i<e.length;i++){if(e[i].value===n){e[i].selected=!0,r&&(e[i].defaultSelected=!0);return}t!==null||e[i].disabled||(t=e[i])}t!==null&&(t.selected=!0)}}function ui(e,t,n){t!=null&&((t=``+Er(t))!==e.value&&(e.value=t),n==null)?e.defaultValue!==t&&(e.defaultValue=t):e.defaultValue=n==null?``:``+Er(n)}function di(e,t,n,r){if(t==null){if(r!=null){if(n!=null)throw Error(i(92));if(ve(r)){if(1<r.length)throw Error(i(93));r=r[0]}n=r}t=n??=``}n=Er(t),e.defaultValue=n,(r=e.textContent)===n&&r!==``&&r!==null&&(e.value=r),ni(e)}function fi(e,t){if(t){var n=e.firstChild;if(n&&n===e.lastChild&&n.nodeType===3){n.nodeValue=t;return}}e.textContent=t}var pi=new Set(`animationIterationCount aspectRatio borderImageOutset borderImageSlice borderImageWidth boxFlex boxFlexGroup boxOrdinalGroup columnCount columns flex flexGrow flexPositive flexShrink flexNegative flexOrder gridArea gridRow gridRowEnd gridRowSpan gridRowStart gridColumn gridColumnEnd gridColumnSpan gridColumnStart fontWeight lineClamp lineHeight opacity order orphans scale tabSize widows zIndex zoom fillOpacity floodOpacity stopOpacity strokeDasharray strokeDashoffset strokeMiterlimit strokeOpacity strokeWidth MozAnimationIterationCount MozBoxFlex MozBoxFlexGroup MozLineClamp msAnimationIterationCount msFlex msZoom msFlexGrow msFlexNegative msFlexOrder msFlexPositive msFlexShrink msGridColumn msGridColumnSpan msGridRow msGridRowSpan WebkitAnimationIterationCount WebkitBoxFlex WebKitBoxFlexGroup WebkitBoxOrdinalGroup WebkitColumnCount WebkitColumns WebkitFlex WebkitFlexGrow WebkitFlexPositive WebkitFlexShrink WebkitLineClamp`.split(` `));function mi(e,t,n){var r=t.indexOf(`--`)===0;n==null||typeof n==`boolean`||n===``?r?e.setProperty(t,``):t===`float`?e.cssFloat=``:e[t]=``:r?e.setProperty(t,n):typeof n!=`number`||n===0||pi.has(t)?t===`float`?e.cssFloat=n:e[t]=(``+n).trim():e[t]=n+`px`}function hi(e,t,n){if(t!=null&&typeof t!=`object`)throw Error(i(62));if(e=e.style,n!=null){for(var r in n)!n.hasOwnProperty(r)||t!=null&&t.hasOwnProperty(r)||(r.indexOf(`--`)===0?e.setProperty(r,``):r===`float`?e.cssFloat=``:e[r]=``,N=!0);for(var a in t)r=t[a],t.hasOwnProperty(a)&&n[a]!==r&&(mi(e,a,r),N=!0)}else for(var o in t)t.hasOwnProperty(o)&&mi(e,o,t[o])}function gi(e){if(e.indexOf(`-`)===-1)return!1;switch(e){case`annotation-xml`:case`color-profile`:case`font-face`:case`font-face-src`:case`font-face-uri`:case`font-face-format`:case`font-face-name`:case`missing-glyph`:return!1;default:return!0}}var _i=new Map([[`acceptCharset`,`accept-charset`],[`htmlFor`,`for`],[`httpEquiv`,`http-equiv`],[`crossOrigin`,`crossorigin`],[`accentHeight`,`accent-height`],[`alignmentBaseline`,`alignment-baseline`],[`arabicForm`,`arabic-form`],[`baselineShift`,`baseline-shift`],[`capHeight`,`cap-height`],[`clipPath`,`clip-path`],[`clipRule`,`clip-rule`],[`colorInterpolation`,`color-interpolation`],[`colorInterpolationFilters`,`color-interpolation-filters`],[`colorProfile`,`color-profile`],[`colorRendering`,`color-rendering`],[`dominantBaseline`,`dominant-baseline`],[`enableBackground`,`enable-background`],[`fillOpacity`,`fill-opacity`],[`fillRule`,`fill-rule`],[`floodColor`,`flood-color`],[`floodOpacity`,`flood-opacity`],[`fontFamily`,`font-family`],[`fontSize`,`font-size`],[`fontSizeAdjust`,`font-size-adjust`],[`fontStretch`,`font-stretch`],[`fontStyle`,`font-style`],[`fontVariant`,`font-variant`],[`fontWeight`,`font-weight`],[`glyphName`,`glyph-name`],[`glyphOrientationHorizontal`,`glyph-orientation-horizontal`],[`glyphOrientationVertical`,`glyph-orientation-vertical`],[`horizAdvX`,`horiz-adv-x`],[`horizOriginX`,`horiz-origin-x`],[`imageRendering`,`image-rendering`],[`letterSpacing`,`letter-spacing`],[`lightingColor`,`lighting-color`],[`markerEnd`,`marker-end`],[`markerMid`,`marker-mid`],[`markerStart`,`marker-start`],[`maskType`,`mask-type`],[`overlinePosition`,`overline-position`],[`overlineThickness`,`overline-thickness`],[`paintOrder`,`paint-order`],[`panose-1`,`panose-1`],[`pointerEvents`,`pointer-events`],[`renderingIntent`,`rendering-intent`],[`shapeRendering`,`shape-rendering`],[`stopColor`,`stop-color`],[`stopOpacity`,`stop-opacity`],[`strikethroughPosition`,`strikethrough-position`],[`strikethroughThickness`,`strikethrough-thickness`],[`strokeDasharray`,`stroke-dasharray`],[`strokeDashoffset`,`stroke-dashoffset`],[`strokeLinecap`,`stroke-linecap`],[`strokeLinejoin`,`stroke-linejoin`],[`strokeMiterlimit`,`stroke-miterlimit`],[`strokeOpacity`,`stroke-opacity`],[`strokeWidth`,`stroke-width`],[`textAnchor`,`text-anchor`],[`textDecoration`,`text-decoration`],[`textRendering`,`text-rendering`],[`transformOrigin`,`transform-origin`],[`underlinePosition`,`underline-position`],[`underlineThickness`,`underline-thickness`],[`unicodeBidi`,`unicode-bidi`],[`unicodeRange`,`unicode-range`],[`unitsPerEm`,`units-per-em`],[`vAlphabetic`,`v-alphabetic`],[`vHanging`,`v-hanging`],[`vIdeographic`,`v-ideographic`],[`vMathematical`,`v-mathematical`],[`vectorEffect`,`vector-effect`],[`vertAdvY`,`vert-adv-y`],[`vertOriginX`,`vert-origin-x`],[`vertOriginY`,`vert-origin-y`],[`wordSpacing`,`word-spacing`],[`writingMode`,`writing-mode`],[`xmlnsXlink`,`xmlns:xlink`],[`xHeight`,`x-height`]]),vi=/^[\u0000-\u001F ]*j[\r\n\t]*a[\r\n\t]*v[\r\n\t]*a[\r\n\t]*s[\r\n\t]*c[\r\n\t]*r[\r\n\t]*i[\r\n\t]*p[\r\n\t]*t[\r\n\t]*:/i;function yi(e){return vi.test(``+e)?`javascript:throw new Error('React has blocked a javascript: URL as a security precaution.')`:e}function bi(){}var xi=null;function Si(e){return(e=e.target||e.srcElement||window).correspondingUseElement&&(e=e.correspondingUseElement),e.nodeType===3?e.parentNode:e}var Ci=null,wi=null;function Ti(e){var t=lr(e);if(t&&(e=t.stateNode)){var n=e[En]||null;switch(e=t.stateNode,t.type){case`input`:if(oi(e,n.value,n.defaultValue,n.defaultValue,n.checked,n.defaultChecked,n.type,n.name),t=n.name,n.type===`radio`&&t!=null){for(n=e;n.parentNode;)n=n.parentNode;for(n=n.querySelectorAll(`input[name="`+ai(``+t)+`"][type="radio"]`),t=0;t<n.length;t++){var r=n[t];if(r!==e&&r.form===e.form){var a=r[En]||null;if(!a)throw Error(i(90));oi(r,a.value,a.defaultValue,a.defaultValue,a.checked,a.defaultChecked,a.type,a.name)}}for(t=0;t<n.length;t++)(r=n[t]).form===e.form&&ri(r)}break;case`textarea`:ui(e,n.value,n.defaultValue);break;case`select`:(t=n.value)!=null&&li(e,!!n.multiple,t,!1)}}}var Ei=!1;function ea(e,t,n){if(Ei)return e(t,n);Ei=!0;try{return e(t)}finally{if(Ei=!1,(Ci!==null||wi!==null)&&(d4(),Ci&&(t=Ci,e=wi,wi=Ci=null,Ti(t),e)))for(t=0;t<e.length;t++)Ti(e[t])}}function ta(e,t){var n=e.stateNode;if(n===null)return null;var r=n[En]||null;if(r===null)return null;switch(n=r[t],t){case`onClick`:case`onClickCapture`:case`onDoubleClick`:case`onDoubleClickCapture`:case`onMouseDown`:case`onMouseDownCapture`:case`onMouseMove`:case`onMouseMoveCapture`:case`onMouseUp`:case`onMouseUpCapture`:case`onMouseEnter`:(r=!r.disabled)||(e=e.type,r=e!==`button`&&e!==`input`&&e!==`select`&&e!==`textarea`),e=!r;break;default:e=!1}if(e)return null;if(n&&typeof n!=`function`)throw Error(i(231,t,typeof n));return n}var na=typeof window<`u`&&window.document!==void 0&&window.document.createElement!==void 0,ra=!1;if(na)try{var ia={};Object.defineProperty(ia,"passive",{get:function(){ra=!0}}),window.addEventListener(`test`,ia,ia),window.removeEventListener(`test`,ia,ia)}catch{ra=!1}var aa=null,oa=null,sa=null;function ca(){if(sa)return sa;var e,t=oa,n=t.length,r,i=`value`in aa?aa.value:aa.textContent,a=i.length;for(e=0;e<n&&t[e]===i[e];e++);var o=n-e;for(r=1;r<=o&&t[n-r]===i[a-r];r++);return sa=i.slice(e,1<r?1-r:void 0)}function la(e){var t=e.keyCode;return`charCode`in e?(e=e.charCode)===0&&t===13&&(e=13):e=t,e===10&&(e=13),32<=e||e===13?e:0}function ua(){return!0}function da(){return!1}function fa(e){function t(t,n,r,i,a){for(var o in this._reactName=t,this._targetInst=r,this.type=n,this.nativeEvent=i,this.target=a,this.currentTarget=null,e)e.hasOwnProperty(o)&&(t=e[o],this[o]=t?t(i):i[o]);return this.isDefaultPrevented=(i.defaultPrevented==null?!1===i.returnValue:i.defaultPrevented)?ua:da,this.isPropagationStopped=da,this}return w(t.prototype,{preventDefault:function(){this.defaultPrevented=!0;var e=this.nativeEvent;e&&(e.preventDefault?e.preventDefault():typeof e.returnValue!=`unknown`&&(e.returnValue=!1),this.isDefaultPrevented=ua)},stopPropagation:function(){var e=this.nativeEvent;e&&(e.stopPropagation?e.stopPropagation():typeof e.cancelBubble!=`unknown`&&(e.cancelBubble=!0),this.isPropagationStopped=ua)},persist:function(){},isPersistent:ua}),t}var pa={eventPhase:0,bubbles:0,cancelable:0,timeStamp:function(e){return e.timeStamp||Date.now()},defaultPrevented:0,isTrusted:0},ma=fa(pa),ha=w({},pa,{view:0,detail:0}),ga=fa(ha),_a,va,ya,ba=w({},ha,{screenX:0,screenY:0,clientX:0,clientY:0,pageX:0,pageY:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,getModifierState:oo,button:0,buttons:0,relatedTarget:function(e){return e.relatedTarget===void 0?e.fromElement===e.srcElement?e.toElement:e.fromElement:e.relatedTarget},movementX:function(e){return`movementX`in e?e.movementX:(e!==ya&&(ya&&e.type===`mousemove`?(_a=e.screenX-ya.screenX,va=e.screenY-ya.screenY):va=_a=0,ya=e),_a)},movementY:function(e){return`movementY`in e?e.movementY:va}}),xa=fa(ba),Sa=fa(w({},ba,{dataTransfer:0})),Ca=fa(w({},ha,{relatedTarget:0})),wa=fa(w({},pa,{animationName:0,elapsedTime:0,pseudoElement:0})),Ea=fa(w({},pa,{clipboardData:function(e){return`clipboardData`in e?e.clipboardData:window.clipboardData}})),to=fa(w({},pa,{data:0})),no={Esc:`Escape`,Spacebar:` `,Left:`ArrowLeft`,Up:`ArrowUp`,Right:`ArrowRight`,Down:`ArrowDown`,Del:`Delete`,Win:`OS`,Menu:`ContextMenu`,Apps:`ContextMenu`,Scroll:`ScrollLock`,MozPrintableKey:`Unidentified`},ro={8:`Backspace`,9:`Tab`,12:`Clear`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,19:`Pause`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,45:`Insert`,46:`Delete`,112:`F1`,113:`F2`,114:`F3`,115:`F4`,116:`F5`,117:`F6`,118:`F7`,119:`F8`,120:`F9`,121:`F10`,122:`F11`,123:`F12`,144:`NumLock`,145:`ScrollLock`,224:`Meta`},io={Alt:`altKey`,Control:`ctrlKey`,Meta:`metaKey`,Shift:`shiftKey`};function ao(e){var t=this.nativeEvent;return t.getModifierState?t.getModifierState(e):(e=io[e])?!!t[e]:!1}function oo(){return ao}var so=fa(w({},ha,{key:function(e){if(e.key){var t=no[e.key]||e.key;if(t!==`Unidentified`)return t}return e.type===`keypress`?(e=la(e))===13?`Enter`:String.fromCharCode(e):e.type===`keydown`||e.type===`keyup`?ro[e.keyCode]||`Unidentified`:``},code:0,location:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,repeat:0,locale:0,getModifierState:oo,charCode:function(e){return e.type===`keypress`?la(e):0},keyCode:function(e){return e.type===`keydown`||e.type===`keyup`?e.keyCode:0},which:function(e){return e.type===`keypress`?la(e):e.type===`keydown`||e.type===`keyup`?e.keyCode:0}})),co=fa(w({},ba,{pointerId:0,width:0,height:0,pressure:0,tangentialPressure:0,tiltX:0,tiltY:0,twist:0,pointerType:0,isPrimary:0})),lo=fa(w({},pa,{submitter:0})),uo=fa(w({},ha,{touches:0,targetTouches:0,changedTouches:0,altKey:0,metaKey:0,ctrlKey:0,shiftKey:0,getModifierState:oo})),fo=fa(w({},pa,{propertyName:0,elapsedTime:0,pseudoElement:0})),P=fa(w({},ba,{deltaX:function(e){return`deltaX`in e?e.deltaX:`wheelDeltaX`in e?-e.wheelDeltaX:0},deltaY:function(e){return`deltaY`in e?e.deltaY:`wheelDeltaY`in e?-e.wheelDeltaY:`wheelDelta`in e?-e.wheelDelta:0},deltaZ:0,deltaMode:0})),po=fa(w({},pa,{newState:0,oldState:0,source:0})),mo=[9,13,27,32],ho=na&&`CompositionEvent`in window,go=null;na&&`documentMode`in document&&(go=document.documentMode);var _o=na&&`TextEvent`in window&&!go,vo=na&&(!ho||go&&8<go&&11>=go),yo=` `,bo=!1;function xo(e,t){switch(e){case`keyup`:return mo.indexOf(t.keyCode)!==-1;case`keydown`:return t.keyCode!==229;case`keypress`:case`mousedown`:case`focusout`:return!0;default:return!1}}function So(e){return typeof(e=e.detail)==`object`&&`data`in e?e.data:null}var Co=!1;function wo(e,t){switch(e){case`compositionend`:return So(t);case`keypress`:return t.which===32?(bo=!0,yo):null;case`textInput`:return(e=t.data)===yo&&bo?null:e;default:return null}}function To(e,t){if(Co)return e===`compositionend`||!ho&&xo(e,t)?(e=ca(),sa=oa=aa=null,Co=!1,e):null;switch(e){case`paste`:return null;case`keypress`:if(!(t.ctrlKey||t.altKey||t.metaKey)||t.ctrlKey&&t.altKey){if(t.char&&1<t.char.length)return t.char;if(t.which)return String.fromCharCode(t.which)}return null;case`compositionend`:return vo&&t.locale!==`ko`?null:t.data;default:return null}}var Eo={color:!0,date:!0,datetime:!0,"datetime-local":!0,email:!0,month:!0,number:!0,password:!0,range:!0,search:!0,tel:!0,text:!0,time:!0,url:!0,week:!0};function es(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t===`input`?!!Eo[e.type]:t===`textarea`}function ts(e,t,n,r){Ci?wi?wi.push(r):wi=[r]:Ci=r,t=_6(t,`onChange`),0<t.length&&(n=new ma(`onChange`,`change`,null,n,r),e.push({event:n,listeners:t}))}var ns=null,rs=null;function F(e){u6(e,0)}function is(e){if(ri(ur(e)))return e}function as(e,t){if(e===`change`)return t}var os=!1;if(na){var ss;if(na){var cs=`oninput`in document;if(!cs){var ls=document.createElement(`div`);ls.setAttribute(`oninput`,`return;`),cs=typeof ls.oninput==`function`}ss=cs}else ss=!1;os=ss&&(!document.documentMode||9<document.documentMode)}function us(){ns&&(ns.detachEvent(`onpropertychange`,ds),rs=ns=null)}function ds(e){if(e.propertyName===`value`&&is(rs)){var t=[];ts(t,rs,e,Si(e)),ea(F,t)}}function fs(e,t,n){e===`focusin`?(us(),ns=t,rs=n,ns.attachEvent(`onpropertychange`,ds)):e===`focusout`&&us()}function ps(e){if(e===`selectionchange`||e===`keyup`||e===`keydown`)return is(rs)}function ms(e,t){if(e===`click`)return is(t)}function hs(e,t){if(e===`input`||e===`change`)return is(t)}var gs=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t};function _s(e,t){if(gs(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;var n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(r=0;r<n.length;r++){var i=n[r];if(!ft.call(t,i)||!gs(e[i],t[i]))return!1}return!0}function vs(e){if((e||=typeof document<`u`?document:void 0)===void 0)return null;try{return e.activeElement||e.body}catch{return e.body}}function ys(e){for(;e&&e.firstChild;)e=e.firstChild;return e}function bs(e,t){var n=ys(e);e=0;for(var r;n;){if(n.nodeType===3){if(r=e+n.textContent.length,e<=t&&r>=t)return{node:n,offset:t-e};e=r}e:{for(;n;){if(n.nextSibling){n=n.nextSibling;break e}n=n.parentNode}n=void 0}n=ys(n)}}function xs(e,t){return e&&t?e===t?!0:e&&e.nodeType===3?!1:t&&t.nodeType===3?xs(e,t.parentNode):`contains`in e?e.contains(t):e.compareDocumentPosition?!!(e.compareDocumentPosition(t)&16):!1:!1}function Ss(e){e=e!=null&&e.ownerDocument!=null&&e.ownerDocument.defaultView!=null?e.ownerDocument.defaultView:window;for(var t=vs(e.document);t instanceof e.HTMLIFrameElement;){try{var n=typeof t.contentWindow.location.href==`string`}catch{n=!1}if(n)e=t.contentWindow;else break;t=vs(e.document)}return t}function Cs(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t&&(t===`input`&&(e.type===`text`||e.type===`search`||e.type===`tel`||e.type===`url`||e.type===`password`)||t===`textarea`||e.contentEditable===`true`)}var ws=na&&`documentMode`in document&&11>=document.documentMode,Ts=null,Es=null,ec=null,tc=!1;function nc(e,t,n){var r=n.window===n?n.document:n.nodeType===9?n:n.ownerDocument;tc||Ts==null||Ts!==vs(r)||(r=Ts,`selectionStart`in r&&Cs(r)?r={start:r.selectionStart,end:r.selectionEnd}:(r=(r.ownerDocument&&r.ownerDocument.defaultView||window).getSelection(),r={anchorNode:r.anchorNode,anchorOffset:r.anchorOffset,focusNode:r.focusNode,focusOffset:r.focusOffset}),ec&&_s(ec,r)||(ec=r,r=_6(Es,`onSelect`),0<r.length&&(t=new ma(`onSelect`,`select`,null,t,n),e.push({event:t,listeners:r}),t.target=Ts)))}function rc(e,t){var n={};return n[e.toLowerCase()]=t.toLowerCase(),n[`Webkit`+e]=`webkit`+t,n[`Moz`+e]=`moz`+t,n}var ic={animationend:rc(`Animation`,`AnimationEnd`),animationiteration:rc(`Animation`,`AnimationIteration`),animationstart:rc(`Animation`,`AnimationStart`),transitionrun:rc(`Transition`,`TransitionRun`),transitionstart:rc(`Transition`,`TransitionStart`),transitioncancel:rc(`Transition`,`TransitionCancel`),transitionend:rc(`Transition`,`TransitionEnd`)},ac={},oc={};na&&(oc=document.createElement(`div`).style,`AnimationEvent`in window||(delete ic.animationend.animation,delete ic.animationiteration.animation,delete ic.animationstart.animation),`TransitionEvent`in window||delete ic.transitionend.transition);function sc(e){if(ac[e])return ac[e];if(!ic[e])return e;var t=ic[e],n;for(n in t)if(t.hasOwnProperty(n)&&n in oc)return ac[e]=t[n];return e}var cc=sc(`animationend`),lc=sc(`animationiteration`),uc=sc(`animationstart`),dc=sc(`transitionrun`),fc=sc(`transitionstart`),pc=sc(`transitioncancel`),mc=sc(`transitionend`),hc=new Map,gc=`abort auxClick beforeToggle cancel canPlay canPlayThrough click close contextMenu copy cut drag dragEnd dragEnter dragExit dragLeave dragOver dragStart drop durationChange emptied encrypted ended error fullscreenChange fullscreenError gotPointerCapture input invalid keyDown keyPress keyUp load loadedData loadedMetadata loadStart lostPointerCapture mouseDown mouseMove mouseOut mouseOver mouseUp paste pause play playing pointerCancel pointerDown pointerMove pointerOut pointerOver pointerUp progress rateChange reset resize seeked seeking stalled submit suspend timeUpdate touchCancel touchEnd touchStart volumeChange scroll toggle touchMove waiting wheel`.split(` `);gc.push(`scrollEnd`);function _c(e,t){hc.set(e,t),gr(t,[e])}var vc=0;function yc(e,t){if(e.name!=null&&e.name!==`auto`)return e.name;if(t.autoName!==null)return t.autoName;e=y2.identifierPrefix;var n=vc++;return e=`_`+e+`t_`+n.toString(32)+`_`,t.autoName=e}function bc(e){if(e==null||typeof e==`string`)return e;var t=null,n=e4;if(n!==null)for(var r=0;r<n.length;r++){var i=e[n[r]];if(i!=null){if(i===`none`)return`none`;t=t==null?i:t+(` `+i)}}return t??e.default}function xc(e,t){return e=bc(e),(t=bc(t))==null?e===`auto`?null:e:t===`auto`?null:t}var Sc=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)},Cc=[],wc=0,Tc=0;function Ec(){for(var e=wc,t=Tc=wc=0;t<e;){var n=Cc[t];Cc[t++]=null;var r=Cc[t];Cc[t++]=null;var i=Cc[t];Cc[t++]=null;var a=Cc[t];if(Cc[t++]=null,r!==null&&i!==null){var o=r.pending;o===null?i.next=i:(i.next=o.next,o.next=i),r.pending=i}a!==0&&rl(n,i,a)}}function el(e,t,n,r){Cc[wc++]=e,Cc[wc++]=t,Cc[wc++]=n,Cc[wc++]=r,Tc|=r,e.lanes|=r,(e=e.alternate)!==null&&(e.lanes|=r)}function tl(e,t,n,r){return el(e,t,n,r),il(e)}function nl(e,t){return el(e,null,null,t),il(e)}function rl(e,t,n){e.lanes|=n;var r=e.alternate;r!==null&&(r.lanes|=n);for(var i=!1,a=e.return;a!==null;)a.childLanes|=n,(r=a.alternate)!==null&&(r.childLanes|=n),a.tag===22&&((e=a.stateNode)===null||e._visibility&1||(i=!0)),e=a,a=a.return;return e.tag===3?(a=e.stateNode,i&&t!==null&&(i=31-nn(n),e=a.hiddenUpdates,(r=e[i])===null?e[i]=[t]:r.push(t),t.lane=n|536870912),a):null}function il(e){if(50<t4)throw t4=0,n4=null,Error(i(185));for(var t=e.return;t!==null;)e=t,t=e.return;return e.tag===3?e.stateNode:null}var al={};function ol(e,t,n,r){this.tag=e,this.key=n,this.sibling=this.child=this.return=this.stateNode=this.type=this.elementType=null,this.index=0,this.refCleanup=this.ref=null,this.pendingProps=t,this.dependencies=this.memoizedState=this.updateQueue=this.memoizedProps=null,this.mode=r,this.subtreeFlags=this.flags=0,this.deletions=null,this.childLanes=this.lanes=0,this.alternate=null}function sl(e,t,n,r){return new ol(e,t,n,r)}function cl(e){return!(!(e=e.prototype)||!e.isReactComponent)}function ll(e,t){var n=e.alternate;return n===null?(n=sl(e.tag,t,e.key,e.mode),n.elementType=e.elementType,n.type=e.type,n.stateNode=e.stateNode,n.alternate=e,e.alternate=n):(n.pendingProps=t,n.type=e.type,n.flags=0,n.subtreeFlags=0,n.deletions=null),n.flags=e.flags&0x47f00000,n.childLanes=e.childLanes,n.lanes=e.lanes,n.child=e.child,n.memoizedProps=e.memoizedProps,n.memoizedState=e.memoizedState,n.updateQueue=e.updateQueue,t=e.dependencies,n.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext},n.sibling=e.sibling,n.index=e.index,n.ref=e.ref,n.refCleanup=e.refCleanup,n}function ul(e,t){e.flags&=0x47f00002;var n=e.alternate;return n===null?(e.childLanes=0,e.lanes=t,e.child=null,e.subtreeFlags=0,e.memoizedProps=null,e.memoizedState=null,e.updateQueue=null,e.dependencies=null,e.stateNode=null):(e.childLanes=n.childLanes,e.lanes=n.lanes,e.child=n.child,e.subtreeFlags=0,e.deletions=null,e.memoizedProps=n.memoizedProps,e.memoizedState=n.memoizedState,e.updateQueue=n.updateQueue,e.type=n.type,t=n.dependencies,e.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext}),e}function dl(e,t,n,r,a,o){var s=0;if(typeof(r=e)==`function`)cl(r)&&(s=1);else if(typeof r==`string`)s=i5(e,n,we.current)?26:e===`html`||e===`head`||e===`body`?27:5;else e:switch(r){case le:return e=sl(31,n,t,a),e.elementType=le,e.lanes=o,e;case te:return fl(n.children,a,o,t);case D:s=8,a|=24;break;case ne:return e=sl(12,n,t,a|2),e.elementType=ne,e.lanes=o,e;case ae:return e=sl(13,n,t,a),e.elementType=ae,e.lanes=o,e;case oe:return e=sl(19,n,t,a),e.elementType=oe,e.lanes=o,e;case ue:case fe:return e=a|32,e=sl(30,n,t,e),e.elementType=fe,e.lanes=o,e.stateNode={autoName:null,paired:null,clones:null,ref:null},e;default:if(typeof r==`object`&&r)switch(r.$$typeof){case ie:s=10;break e;case re:s=9;break e;case O:s=11;break e;case se:s=14;break e;case ce:s=16,r=null;break e}s=29,n=Error(i(130,e===null?`null`:typeof e,``)),r=null}return t=sl(s,n,t,a),t.elementType=e,t.type=r,t.lanes=o,t}function fl(e,t,n,r){return e=sl(7,e,r,t),e.lanes=n,e}function pl(e,t,n){return e=sl(6,e,null,t),e.lanes=n,e}function ml(e){var t=sl(18,null,null,0);return t.stateNode=e,t}function hl(e,t,n){return t=sl(4,e.children===null?[]:e.children,e.key,t),t.lanes=n,t.stateNode={containerInfo:e.containerInfo,pendingChildren:null,implementation:e.implementation},t}var gl=new WeakMap;function _l(e,t){if(typeof e==`object`&&e){var n=gl.get(e);return n===void 0?(t={value:e,source:t,stack:dt(t)},gl.set(e,t),t):n}return{value:e,source:t,stack:dt(t)}}var vl=[],yl=0,bl=null,xl=0,Sl=[],Cl=0,wl=null,Tl=1,El=``;function eu(e,t){vl[yl++]=xl,vl[yl++]=bl,bl=e,xl=t}function tu(e,t,n){Sl[Cl++]=Tl,Sl[Cl++]=El,Sl[Cl++]=wl,wl=e;var r=Tl;e=El;var i=32-nn(r)-1;r&=~(1<<i),n+=1;var a=32-nn(t)+i;if(30<a){var o=i-i%5;a=(r&(1<<o)-1).toString(32),r>>=o,i-=o,Tl=1<<32-nn(t)+i|n<<i|r,El=a+e}else Tl=1<<a|n<<i|r,El=e}function nu(e){e.return!==null&&(eu(e,1),tu(e,1,0))}function ru(e){for(;e===bl;)bl=vl[--yl],vl[yl]=null,xl=vl[--yl],vl[yl]=null;for(;e===wl;)wl=Sl[--Cl],Sl[Cl]=null,El=Sl[--Cl],Sl[Cl]=null,Tl=Sl[--Cl],Sl[Cl]=null}function iu(e,t){Sl[Cl++]=Tl,Sl[Cl++]=El,Sl[Cl++]=wl,Tl=t.id,El=t.overflow,wl=e}var au=null,I=null,L=!1,ou=null,su=!1,cu=Error(i(519));function lu(e){throw mu(_l(Error(i(418,1<arguments.length&&arguments[1]!==void 0&&arguments[1]?`text`:`HTML`,``)),e)),cu}function uu(e){var t=e.stateNode,n=e.type,r=e.memoizedProps;switch(t[Tn]=e,t[En]=r,n){case`dialog`:X(`cancel`,t),X(`close`,t);break;case`iframe`:case`object`:case`embed`:X(`load`,t);break;case`video`:case`audio`:for(n=0;n<c6.length;n++)X(c6[n],t);break;case`source`:X(`error`,t);break;case`img`:case`image`:case`link`:X(`error`,t),X(`load`,t);break;case`details`:X(`toggle`,t);break;case`input`:X(`invalid`,t),si(t,r.value,r.defaultValue,r.checked,r.defaultChecked,r.type,r.name,!0);break;case`select`:X(`invalid`,t);break;case`textarea`:X(`invalid`,t),di(t,r.value,r.defaultValue,r.children)}typeof(n=r.children)!=`string`&&typeof n!=`number`&&typeof n!=`bigint`||t.textContent===``+n||!0===r.suppressHydrationWarning||C6(t.textContent,n)?(r.popover!=null&&(X(`beforetoggle`,t),X(`toggle`,t)),r.onScroll!=null&&X(`scroll`,t),r.onScrollEnd!=null&&X(`scrollend`,t),r.onClick!=null&&(t.onclick=bi),t=!0):t=!1,t||lu(e,!0)}function R(e){for(au=e.return;au;)switch(au.tag){case 5:case 31:case 13:su=!1;return;case 27:case 3:su=!0;return;default:au=au.return}}function du(e){if(e!==au)return!1;if(!L)return R(e),L=!0,!1;var t=e.tag,n;if((n=t!==3&&t!==27)&&((n=t===5)&&(n=e.type,n=n===`form`||n===`button`||lb(e.type,e.memoizedProps)),n=!n),n&&I&&lu(e),R(e),t===13){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));I=ax(e)}else if(t===31){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));I=ax(e)}else t===27?(t=I,_b(e.type)?(e=ix,ix=null,I=e):I=t):I=au?rx(e.stateNode.nextSibling):null;return!0}function fu(){I=au=null,L=!1}function pu(){var e=ou;return e!==null&&(d2===null?d2=e:d2.push.apply(d2,e),ou=null),e}function mu(e){ou===null?ou=[e]:ou.push(e)}var hu=Se(null),gu=null,_u=null;function vu(e,t,n){j(hu,t._currentValue),t._currentValue=n}function yu(e){e._currentValue=hu.current,Ce(hu)}function bu(e,t,n){for(;e!==null;){var r=e.alternate;if((e.childLanes&t)===t?r!==null&&(r.childLanes&t)!==t&&(r.childLanes|=t):(e.childLanes|=t,r!==null&&(r.childLanes|=t)),e===n)break;e=e.return}}function xu(e,t,n,r){var a=e.child;for(a!==null&&(a.return=e);a!==null;){var o=a.dependencies;if(o!==null){var s=a.child;o=o.firstContext;e:for(;o!==null;){var c=o;o=a;for(var l=0;l<t.length;l++)if(c.context===t[l]){o.lanes|=n,(c=o.alternate)!==null&&(c.lanes|=n),bu(o.return,n,e),r||(s=null);break e}o=c.next}}else if(a.tag===18){if((s=a.return)===null)throw Error(i(341));s.lanes|=n,(o=s.alternate)!==null&&(o.lanes|=n),bu(s,n,e),s=null}else a.tag===13&&a.memoizedState!==null&&a.memoizedState.dehydrated===null?(a.lanes|=n,(s=a.alternate)!==null&&(s.lanes|=n),bu(a.return,n,e),s=a.child,s=s===null?null:s.sibling):s=a.child;if(s!==null)s.return=a;else for(s=a;s!==null;){if(s===e){s=null;break}if((a=s.sibling)!==null){a.return=s.return,s=a;break}s=s.return}a=s}}function Su(e,t,n,r){e=null;for(var a=t,o=!1;a!==null;){if(!o){if(a.flags&524288)o=!0;else if(a.flags&262144)break}if(a.tag===10){var s=a.alternate;if(s===null)throw Error(i(387));if((s=s.memoizedProps)!==null){var c=a.type;gs(a.pendingProps.value,s.value)||(e===null?e=[c]:e.push(c))}}else if(a===et.current){if((s=a.alternate)===null)throw Error(i(387));s.memoizedState.memoizedState!==a.memoizedState.memoizedState&&(e===null?e=[v5]:e.push(v5))}a=a.return}return e!==null&&xu(t,e,n,r),t.flags|=262144,e!==null}function Cu(e){for(e=e.firstContext;e!==null;){if(!gs(e.context._currentValue,e.memoizedValue))return!0;e=e.next}return!1}function wu(e){gu=e,_u=null,(e=e.dependencies)!==null&&(e.firstContext=null)}function Tu(e){return ed(gu,e)}function Eu(e,t){return gu===null&&wu(e),ed(e,t)}function ed(e,t){var n=t._currentValue;if(t={context:t,memoizedValue:n,next:null},_u===null){if(e===null)throw Error(i(308));_u=t,e.dependencies={lanes:0,firstContext:t},e.flags|=524288}else _u=_u.next=t;return n}var td=typeof AbortController<`u`?AbortController:function(){var e=[],t=this.signal={aborted:!1,addEventListener:function(t,n){e.push(n)}};this.abort=function(){t.aborted=!0,e.forEach(function(e){return e()})}},nd=t.unstable_scheduleCallback,rd=t.unstable_NormalPriority,id={$$typeof:ie,Consumer:null,Provider:null,_currentValue:null,_currentValue2:null,_threadCount:0};function ad(){return{controller:new td,data:new Map,refCount:0}}function od(e){e.refCount--,e.refCount===0&&nd(rd,function(){e.controller.abort()})}function sd(e,t){if(e.pendingLanes&4194048){var n=e.transitionTypes;for(n===null&&(n=e.transitionTypes=[]),e=0;e<t.length;e++){var r=t[e];n.indexOf(r)===-1&&n.push(r)}}}var cd=null,ld=null,ud=0,dd=0,fd=null;function pd(e,t){if(ld===null){var n=ld=[];ud=0,dd=r6(),fd={status:`pending`,value:void 0,then:function(e){n.push(e)}}}return ud++,t.then(md,md),t}function md(){if(--ud===0&&(cd=null,ld!==null)){fd!==null&&(fd.status=`fulfilled`);var e=ld;ld=null,dd=0,fd=null;for(var t=0;t<e.length;t++)(0,e[t])()}}function hd(e,t){var n=[],r={status:`pending`,value:null,reason:null,then:function(e){n.push(e)}};return e.then(function(){r.status=`fulfilled`,r.value=t;for(var e=0;e<n.length;e++)(0,n[e])(t)},function(e){for(r.status=`rejected`,r.reason=e,e=0;e<n.length;e++)(0,n[e])(void 0)}),r}var gd=k.S;k.S=function(e,t){if(m2=_t(),typeof t==`object`&&t&&typeof t.then==`function`&&pd(e,t),cd!==null)for(var n=_3;n!==null;)sd(n,cd),n=n.next;if((n=e.types)!==null){for(var r=_3;r!==null;)sd(r,n),r=r.next;if(dd!==0){(r=cd)===null&&(r=cd=[]);for(var i=0;i<n.length;i++){var a=n[i];r.indexOf(a)===-1&&r.push(a)}}}gd!==null&&gd(e,t)};var _d=Se(null);function vd(){var e=_d.current;return e===null?G.pooledCache:e}function yd(e,t){t===null?j(_d,_d.current):j(_d,t.pool)}function bd(){var e=vd();return e===null?null:{parent:id._currentValue,pool:e}}var xd=Error(i(460)),Sd=Error(i(474)),Cd=Error(i(542)),wd={then:function(){}};function Td(e){return(e=e.status)===`fulfilled`||e===`rejected`}function Ed(e,t,n){switch((n=e[n])===void 0?e.push(t):n!==t&&(t.then(bi,bi),t=n),t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,rf(e),e===void 0&&!(`reason`in t)?Error(i(600)):e;default:if(typeof t.status==`string`)t.then(bi,bi);else{if((e=G)!==null&&100<e.shellSuspendCounter)throw Error(i(482));e=t,e.status=`pending`,e.then(function(e){if(t.status===`pending`){var n=t;n.status=`fulfilled`,n.value=e}},function(e){if(t.status===`pending`){var n=t;n.status=`rejected`,n.reason=e}})}switch(t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,rf(e),e}throw tf=t,xd}}function ef(e){try{return(0,e._init)(e._payload)}catch(e){throw typeof e==`object`&&e&&typeof e.then==`function`?(tf=e,xd):e}}var tf=null;function nf(){if(tf===null)throw Error(i(459));var e=tf;return tf=null,e}function rf(e){if(e===xd||e===Cd)throw Error(i(483))}var af=null,of=0;function sf(e){var t=of;return of+=1,af===null&&(af=[]),Ed(af,e,t)}function cf(e,t){t=t.props.ref,e.ref=t===void 0?null:t}function lf(e,t){throw t.$$typeof===ee?Error(i(525)):(e=Object.prototype.toString.call(t),Error(i(31,e===`[object Object]`?`object with keys {`+Object.keys(t).join(`, `)+`}`:e)))}function uf(e){function t(t,n){if(e){var r=t.deletions;r===null?(t.deletions=[n],t.flags|=16):r.push(n)}}function n(n,r){if(!e)return null;for(;r!==null;)t(n,r),r=r.sibling;return null}function r(e){for(var t=new Map;e!==null;)e.key===null?t.set(e.index,e):t.set(e.key,e),e=e.sibling;return t}function a(e,t){return e=ll(e,t),e.index=0,e.sibling=null,e}function o(t,n,r){return t.index=r,e?(r=t.alternate)===null?(t.flags|=0x8000002,n):(r=r.index)<n?(t.flags|=2,n):r:(t.flags|=1048576,n)}function s(t){return e&&t.alternate===null&&(t.flags|=0x8000002),t}function c(e,t,n,r){return t===null||t.tag!==6?(t=pl(n,e.mode,r),t.return=e,t):(t=a(t,n),t.return=e,t)}function l(e,t,n,r){var i=n.type;return i===te?(e=d(e,t,n.props.children,r,n.key),cf(e,n),e):t!==null&&(t.elementType===i||typeof i==`object`&&i&&i.$$typeof===ce&&ef(i)===t.type)?(t=a(t,n.props),cf(t,n),t.return=e,t):(t=dl(n.type,n.key,n.props,null,e.mode,r),cf(t,n),t.return=e,t)}function u(e,t,n,r){return t===null||t.tag!==4||t.stateNode.containerInfo!==n.containerInfo||t.stateNode.implementation!==n.implementation?(t=hl(n,e.mode,r),t.return=e,t):(t=a(t,n.children||[]),t.return=e,t)}function d(e,t,n,r,i){return t===null||t.tag!==7?(t=fl(n,e.mode,r,i),t.return=e,t):(t=a(t,n),t.return=e,t)}function f(e,t,n){if(typeof t==`string`&&t!==``||typeof t==`number`||typeof t==`bigint`)return t=pl(``+t,e.mode,n),t.return=e,t;if(typeof t==`object`&&t){switch(t.$$typeof){case T:return n=dl(t.type,t.key,t.props,null,e.mode,n),cf(n,t),n.return=e,n;case E:return t=hl(t,e.mode,n),t.return=e,t;case ce:return t=ef(t),f(e,t,n)}if(ve(t)||he(t))return t=fl(t,e.mode,n,null),t.return=e,t;if(typeof t.then==`function`)return f(e,sf(t),n);if(t.$$typeof===ie)return f(e,Eu(e,t),n);lf(e,t)}return null}function p(e,t,n,r){var i=t===null?null:t.key;if(typeof n==`string`&&n!==``||typeof n==`number`||typeof n==`bigint`)return i===null?c(e,t,``+n,r):null;if(typeof n==`object`&&n){switch(n.$$typeof){case T:return n.key===i?l(e,t,n,r):null;case E:return n.key===i?u(e,t,n,r):null;case ce:return n=ef(n),p(e,t,n,r)}if(ve(n)||he(n))return i===null?d(e,t,n,r,null):null;if(typeof n.then==`function`)return p(e,t,sf(n),r);if(n.$$typeof===ie)return p(e,t,Eu(e,n),r);lf(e,n)}return null}function m(e,t,n,r,i){if(typeof r==`string`&&r!==``||typeof r==`number`||typeof r==`bigint`)return e=e.get(n)||null,c(t,e,``+r,i);if(typeof r==`object`&&r){switch(r.$$typeof){case T:return e=e.get(r.key===null?n:r.key)||null,l(t,e,r,i);case E:return e=e.get(r.key===null?n:r.key)||null,u(t,e,r,i);case ce:return r=ef(r),m(e,t,n,r,i)}if(ve(r)||he(r))return e=e.get(n)||null,d(t,e,r,i,null);if(typeof r.then==`function`)return m(e,t,n,sf(r),i);if(r.$$typeof===ie)return m(e,t,n,Eu(t,r),i);lf(t,r)}return null}function h(i,a,s,c){for(var l=null,u=null,d=a,h=a=0,g=null;d!==null&&h<s.length;h++){d.index>h?(g=d,d=null):g=d.sibling;var _=p(i,d,s[h],c);if(_===null){d===null&&(d=g);break}e&&d&&_.alternate===null&&t(i,d),a=o(_,a,h),u===null?l=_:u.sibling=_,u=_,d=g}if(h===s.length)return n(i,d),L&&eu(i,h),l;if(d===null){for(;h<s.length;h++)(d=f(i,s[h],c))!==null&&(a=o(d,a,h),u===null?l=d:u.sibling=d,u=d);return L&&eu(i,h),l}for(d=r(d);h<s.length;h++)(g=m(d,i,h,s[h],c))!==null&&(e&&(_=g.alternate)!==null&&d.delete(_.key===null?h:_.key),a=o(g,a,h),u===null?l=g:u.sibling=g,u=g);return e&&d.forEach(function(e){return t(i,e)}),L&&eu(i,h),l}function g(a,s,c,l){if(c==null)throw Error(i(151));for(var u=null,d=null,h=s,g=s=0,_=null,v=c.next();h!==null&&!v.done;g++,v=c.next()){h.index>g?(_=h,h=null):_=h.sibling;var y=p(a,h,v.value,l);if(y===null){h===null&&(h=_);break}e&&h&&y.alternate===null&&t(a,h),s=o(y,s,g),d===null?u=y:d.sibling=y,d=y,h=_}if(v.done)return n(a,h),L&&eu(a,g),u;if(h===null){for(;!v.done;g++,v=c.next())(v=f(a,v.value,l))!==null&&(s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return L&&eu(a,g),u}for(h=r(h);!v.done;g++,v=c.next())(v=m(h,a,g,v.value,l))!==null&&(e&&(_=v.alternate)!==null&&h.delete(_.key===null?g:_.key),s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return e&&h.forEach(function(e){return t(a,e)}),L&&eu(a,g),u}function _(e,r,o,c){if(typeof o==`object`&&o&&o.type===te&&o.key===null&&o.props.ref===void 0&&(o=o.props.children),typeof o==`object`&&o){switch(o.$$typeof){case T:e:{for(var l=o.key;r!==null;){if(r.key===l){if((l=o.type)===te){if(r.tag===7){n(e,r.sibling),c=a(r,o.props.children),cf(c,o),c.return=e,e=c;break e}}else if(r.elementType===l||typeof l==`object`&&l&&l.$$typeof===ce&&ef(l)===r.type){n(e,r.sibling),c=a(r,o.props),cf(c,o),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}o.type===te?(c=fl(o.props.children,e.mode,c,o.key),cf(c,o),c.return=e,e=c):(c=dl(o.type,o.key,o.props,null,e.mode,c),cf(c,o),c.return=e,e=c)}return s(e);case E:e:{for(l=o.key;r!==null;){if(r.key===l){if(r.tag===4&&r.stateNode.containerInfo===o.containerInfo&&r.stateNode.implementation===o.implementation){n(e,r.sibling),c=a(r,o.children||[]),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}c=hl(o,e.mode,c),c.return=e,e=c}return s(e);case ce:return o=ef(o),_(e,r,o,c)}if(ve(o))return h(e,r,o,c);if(he(o)){if(typeof(l=he(o))!=`function`)throw Error(i(150));return o=l.call(o),g(e,r,o,c)}if(typeof o.then==`function`)return _(e,r,sf(o),c);if(o.$$typeof===ie)return _(e,r,Eu(e,o),c);lf(e,o)}return typeof o==`string`&&o!==``||typeof o==`number`||typeof o==`bigint`?(o=``+o,r!==null&&r.tag===6?(n(e,r.sibling),c=a(r,o),c.return=e,e=c):(n(e,r),c=pl(o,e.mode,c),c.return=e,e=c),s(e)):n(e,r)}return function(e,t,n,r){try{of=0;var i=_(e,t,n,r);return af=null,i}catch(t){if(t===xd||t===Cd)throw t;var a=sl(29,t,null,e.mode);return a.lanes=r,a.return=e,a}}}var df=uf(!0),ff=uf(!1),pf=!1;function mf(e){e.updateQueue={baseState:e.memoizedState,firstBaseUpdate:null,lastBaseUpdate:null,shared:{pending:null,lanes:0,hiddenCallbacks:null},callbacks:null}}function hf(e,t){e=e.updateQueue,t.updateQueue===e&&(t.updateQueue={baseState:e.baseState,firstBaseUpdate:e.firstBaseUpdate,lastBaseUpdate:e.lastBaseUpdate,shared:e.shared,callbacks:null})}function gf(e){return{lane:e,tag:0,payload:null,callback:null,next:null}}function _f(e,t,n){var r=e.updateQueue;if(r===null)return null;if(r=r.shared,W&2){var i=r.pending;return i===null?t.next=t:(t.next=i.next,i.next=t),r.pending=t,t=il(e),rl(e,null,n),t}return el(e,r,t,n),il(e)}function vf(e,t,n){if((t=t.updateQueue)!==null&&(t=t.shared,n&4194048)){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,yn(e,n)}}function yf(e,t){var n=e.updateQueue,r=e.alternate;if(r!==null&&(r=r.updateQueue,n===r)){var i=null,a=null;if((n=n.firstBaseUpdate)!==null){do{var o={lane:n.lane,tag:n.tag,payload:n.payload,callback:null,next:null};a===null?i=a=o:a=a.next=o,n=n.next}while(n!==null);a===null?i=a=t:a=a.next=t}else i=a=t;n={baseState:r.baseState,firstBaseUpdate:i,lastBaseUpdate:a,shared:r.shared,callbacks:r.callbacks},e.updateQueue=n}else(e=n.lastBaseUpdate)===null?n.firstBaseUpdate=t:e.next=t,n.lastBaseUpdate=t}var bf=!1;function xf(){if(bf){var e=fd;if(e!==null)throw e}}function Sf(e,t,n,r){bf=!1;var i=e.updateQueue;pf=!1;var a=i.firstBaseUpdate,o=i.lastBaseUpdate,s=i.shared.pending;if(s!==null){i.shared.pending=null;var c=s,l=c.next;c.next=null,o===null?a=l:o.next=l,o=c;var u=e.alternate;u!==null&&(u=u.updateQueue,(s=u.lastBaseUpdate)!==o&&(s===null?u.firstBaseUpdate=l:s.next=l,u.lastBaseUpdate=c))}if(a!==null){var d=i.baseState;o=0,u=l=c=null,s=a;do{var f=s.lane&-536870913,p=f!==s.lane;if(p?(q&f)===f:(r&f)===f){f!==0&&f===dd&&(bf=!0),u!==null&&(u=u.next={lane:0,tag:s.tag,payload:s.payload,callback:null,next:null});e:{var m=e,h=s;f=t;var g=n;switch(h.tag){case 1:if(typeof(m=h.payload)==`function`){d=m.call(g,d,f);break e}d=m;break e;case 3:m.flags=m.flags&-65537|128;case 0:if(m=h.payload,(f=typeof m==`function`?m.call(g,d,f):m)==null)break e;d=w({},d,f);break e;case 2:pf=!0}}(f=s.callback)!==null&&(e.flags|=64,p&&(e.flags|=8192),(p=i.callbacks)===null?i.callbacks=[f]:p.push(f))}else p={lane:f,tag:s.tag,payload:s.payload,callback:s.callback,next:null},u===null?(l=u=p,c=d):u=u.next=p,o|=f;if((s=s.next)===null){if((s=i.shared.pending)===null)break;p=s,s=p.next,p.next=null,i.lastBaseUpdate=p,i.shared.pending=null}}while(1);u===null&&(c=d),i.baseState=c,i.firstBaseUpdate=l,i.lastBaseUpdate=u,a===null&&(i.shared.lanes=0),a2|=o,e.lanes=o,e.memoizedState=d}}function Cf(e,t){if(typeof e!=`function`)throw Error(i(191,e));e.call(t)}function wf(e,t){var n=e.callbacks;if(n!==null)for(e.callbacks=null,e=0;e<n.length;e++)Cf(n[e],t)}var Tf=Se(null),Ef=Se(0);function ep(e,t){e=r2,j(Ef,e),j(Tf,t),r2=e|t.baseLanes}function tp(){j(Ef,r2),j(Tf,Tf.current)}function np(){r2=Ef.current,Ce(Tf),Ce(Ef)}var rp=Se(null),ip=null;function ap(e){var t=e.alternate;j(up,up.current&1),j(rp,e),ip===null&&(t===null||Tf.current!==null||t.memoizedState!==null)&&(ip=e)}function op(e){j(up,up.current),j(rp,e),ip===null&&(ip=e)}function sp(e){e.tag===22?(j(up,up.current),j(rp,e),ip===null&&(ip=e)):cp()}function cp(){j(up,up.current),j(rp,rp.current)}function lp(e){Ce(rp),ip===e&&(ip=null),Ce(up)}var up=Se(0);function dp(e,t){j(rp,rp.current),j(up,t)}function fp(e){Ce(up),Ce(rp),ip===e&&(ip=null)}function pp(e){for(var t=e;t!==null;){if(t.tag===13){var n=t.memoizedState;if(n!==null&&((n=n.dehydrated)===null||ex(n)||tx(n)))return t}else if(t.tag===19&&t.memoizedProps.revealOrder!==`independent`){if(t.flags&128)return t}else if(t.child!==null){t.child.return=t,t=t.child;continue}if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return null;t=t.return}t.sibling.return=t.return,t=t.sibling}return null}var mp=0,z=null,B=null,hp=null,gp=!1,_p=!1,vp=!1,yp=0,bp=0,xp=null,Sp=0;function Cp(){throw Error(i(321))}function wp(e,t){if(t===null)return!1;for(var n=0;n<t.length&&n<e.length;n++)if(!gs(e[n],t[n]))return!1;return!0}function Tp(e,t,n,r,i,a){return mp=a,z=t,t.memoizedState=null,t.updateQueue=null,t.lanes=0,k.H=e===null||e.memoizedState===null?mg:hg,vp=!1,a=n(r,i),vp=!1,_p&&(a=em(t,n,r,i)),Ep(e),a}function Ep(e){k.H=pg;var t=B!==null&&B.next!==null;if(mp=0,hp=B=z=null,gp=!1,bp=0,xp=null,t)throw Error(i(300));e===null||a_||(e=e.dependencies)!==null&&Cu(e)&&(a_=!0)}function em(e,t,n,r){z=e;var a=0;do{if(_p&&(xp=null),bp=0,_p=!1,25<=a)throw Error(i(301));if(a+=1,hp=B=null,e.updateQueue!=null){var o=e.updateQueue;o.lastEffect=null,o.events=null,o.stores=null,o.memoCache!=null&&(o.memoCache.index=0)}k.H=gg,o=t(n,r)}while(_p);return o}function tm(){var e=k.H,t=e.useState()[0];return t=typeof t.then==`function`?cm(t):t,e=e.useState()[0],(B===null?null:B.memoizedState)!==e&&(z.flags|=1024),t}function nm(){var e=yp!==0;return yp=0,e}function rm(e,t,n){t.updateQueue=e.updateQueue,t.flags&=-2053,e.lanes&=~n}function im(e){if(gp){for(e=e.memoizedState;e!==null;){var t=e.queue;t!==null&&(t.pending=null),e=e.next}gp=!1}mp=0,hp=B=z=null,_p=!1,bp=yp=0,xp=null}function am(){var e={memoizedState:null,baseState:null,baseQueue:null,queue:null,next:null};return hp===null?z.memoizedState=hp=e:hp=hp.next=e,hp}function om(){if(B===null){var e=z.alternate;e=e===null?null:e.memoizedState}else e=B.next;var t=hp===null?z.memoizedState:hp.next;if(t!==null)hp=t,B=e;else{if(e===null)throw z.alternate===null?Error(i(467)):Error(i(310));B=e,e={memoizedState:B.memoizedState,baseState:B.baseState,baseQueue:B.baseQueue,queue:B.queue,next:null},hp===null?z.memoizedState=hp=e:hp=hp.next=e}return hp}function sm(){return{lastEffect:null,events:null,stores:null,memoCache:null}}function cm(e){var t=bp;return bp+=1,xp===null&&(xp=[]),e=Ed(xp,e,t),t=z,(hp===null?t.memoizedState:hp.next)===null&&(t=t.alternate,k.H=t===null||t.memoizedState===null?mg:hg),e}function lm(e){if(typeof e==`object`&&e){if(typeof e.then==`function`)return cm(e);if(e.$$typeof===pe)return;if(e.$$typeof===ie)return Tu(e)}throw Error(i(438,String(e)))}function um(e){var t=null,n=z.updateQueue;if(n!==null&&(t=n.memoCache),t==null){var r=z.alternate;r!==null&&(r=r.updateQueue)!==null&&(r=r.memoCache)!=null&&(t={data:r.data.map(function(e){return e.slice()}),index:0})}if(t??={data:[],index:0},n===null&&(n=sm(),z.updateQueue=n),n.memoCache=t,(n=t.data[t.index])===void 0)for(n=t.data[t.index]=Array(e),r=0;r<e;r++)n[r]=de;return t.index++,n}function dm(e,t){return typeof t==`function`?t(e):t}function fm(e){return pm(om(),B,e)}function pm(e,t,n){var r=e.queue;if(r===null)throw Error(i(311));r.lastRenderedReducer=n;var a=e.baseQueue,o=r.pending;if(o!==null){if(a!==null){var s=a.next;a.next=o.next,o.next=s}t.baseQueue=a=o,r.pending=null}if(o=e.baseState,a===null)e.memoizedState=o;else{t=a.next;var c=s=null,l=null,u=t,d=!1;do{var f=u.lane&-536870913;if(f===u.lane?(mp&f)===f:(q&f)===f){var p=u.revertLane;if(p===0)l!==null&&(l=l.next={lane:0,revertLane:0,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null}),f===dd&&(d=!0);else if((mp&p)===p){u=u.next,p===dd&&(d=!0);continue}else f={lane:0,revertLane:u.revertLane,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=f,s=o):l=l.next=f,z.lanes|=p,a2|=p;f=u.action,vp&&n(o,f),o=u.hasEagerState?u.eagerState:n(o,f)}else p={lane:f,revertLane:u.revertLane,gesture:u.gesture,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=p,s=o):l=l.next=p,z.lanes|=f,a2|=f;u=u.next}while(u!==null&&u!==t);if(l===null?s=o:l.next=c,!gs(o,e.memoizedState)&&(a_=!0,d&&(n=fd)!==null))throw n;e.memoizedState=o,e.baseState=s,e.baseQueue=l,r.lastRenderedState=o}return a===null&&(r.lanes=0),[e.memoizedState,r.dispatch]}function mm(e){var t=om(),n=t.queue;if(n===null)throw Error(i(311));n.lastRenderedReducer=e;var r=n.dispatch,a=n.pending,o=t.memoizedState;if(a!==null){n.pending=null;var s=a=a.next;do o=e(o,s.action),s=s.next;while(s!==a);gs(o,t.memoizedState)||(a_=!0),t.memoizedState=o,t.baseQueue===null&&(t.baseState=o),n.lastRenderedState=o}return[o,r]}function V(e,t,n){var r=z,a=om(),o=L;if(o){if(n===void 0)throw Error(i(407));n=n()}else n=t();var s=!gs((B||a).memoizedState,n);if(s&&(a.memoizedState=n,a_=!0),a=a.queue,fh(_m.bind(null,r,a,e),[e]),e=a.getSnapshot!==t||s||hp!==null&&!!(hp.memoizedState.tag&1),sh(e?9:8,{destroy:void 0},gm.bind(null,r,a,n,t),null),e){if(r.flags|=2048,G===null)throw Error(i(349));o||mp&127||hm(r,t,n)}return n}function hm(e,t,n){e.flags|=16384,e={getSnapshot:t,value:n},(t=z.updateQueue)===null?(t=sm(),z.updateQueue=t,t.stores=[e]):(n=t.stores)===null?t.stores=[e]:n.push(e)}function gm(e,t,n,r){t.value=n,t.getSnapshot=r,vm(t)&&ym(e)}function _m(e,t,n){return n(function(){vm(t)&&ym(e)})}function vm(e){var t=e.getSnapshot;e=e.value;try{var n=t();return!gs(e,n)}catch{return!0}}function ym(e){var t=nl(e,2);t!==null&&o4(t,e,2)}function bm(e){var t=am();if(typeof e==`function`){var n=e;if(e=n(),vp){tn(!0);try{n()}finally{tn(!1)}}}return t.memoizedState=t.baseState=e,t.queue={pending:null,lanes:0,dispatch:null,lastRenderedReducer:dm,lastRenderedState:e},t}function xm(e,t,n,r){return e.baseState=n,pm(e,B,typeof r==`function`?r:dm)}function Sm(e,t,n,r,a){if(ug(e))throw Error(i(485));if((e=t.action)!==null){var o={payload:a,action:e,next:null,isTransition:!0,status:`pending`,value:null,reason:null,listeners:[],then:function(e){o.listeners.push(e)}};k.T===null?o.isTransition=!1:n(!0),r(o),(n=t.pending)===null?(o.next=t.pending=o,Cm(t,o)):(o.next=n.next,t.pending=n.next=o)}}function Cm(e,t){var n=t.action,r=t.payload,i=e.state;if(t.isTransition){var a=k.T,o={};o.types=a===null?null:a.types,k.T=o;try{var s=n(i,r),c=k.S;c!==null&&c(o,s),wm(e,t,s)}catch(n){Em(e,t,n)}finally{a!==null&&o.types!==null&&(a.types=o.types),k.T=a}}else try{a=n(i,r),wm(e,t,a)}catch(n){Em(e,t,n)}}function wm(e,t,n){typeof n==`object`&&n&&typeof n.then==`function`?n.then(function(n){Tm(e,t,n)},function(n){return Em(e,t,n)}):Tm(e,t,n)}function Tm(e,t,n){t.status=`fulfilled`,t.value=n,eh(t),e.state=n,(t=e.pending)!==null&&((n=t.next)===t?e.pending=null:(n=n.next,t.next=n,Cm(e,n)))}function Em(e,t,n){var r=e.pending;if(e.pending=null,r!==null){r=r.next;do t.status=`rejected`,t.reason=n,eh(t),t=t.next;while(t!==r)}e.action=null}function eh(e){e=e.listeners;for(var t=0;t<e.length;t++)(0,e[t])()}function th(e,t){return t}function nh(e,t){if(L){var n=G.formState;if(n!==null){e:{var r=z;if(L){if(I){t:{for(var i=I,a=su;i.nodeType!==8;)if(!a||(i=rx(i.nextSibling))===null){i=null;break t}a=i.data,i=a===`F!`||a===`F`?i:null}if(i){I=rx(i.nextSibling),r=i.data===`F!`;break e}}lu(r)}r=!1}r&&(t=n[0])}}return n=am(),n.memoizedState=n.baseState=t,r={pending:null,lanes:0,dispatch:null,lastRenderedReducer:th,lastRenderedState:t},n.queue=r,n=sg.bind(null,z,r),r.dispatch=n,r=bm(!1),a=lg.bind(null,z,!1,r.queue),r=am(),i={state:t,dispatch:null,action:e,pending:null},r.queue=i,n=Sm.bind(null,z,i,a,n),i.dispatch=n,r.memoizedState=e,[t,n,!1]}function rh(e){return ih(om(),B,e)}function ih(e,t,n){if(t=pm(e,t,th)[0],e=fm(dm)[0],typeof t==`object`&&t&&typeof t.then==`function`)try{var r=cm(t)}catch(e){throw e===xd?Cd:e}else r=t;t=om();var i=t.queue,a=i.dispatch;return n!==t.memoizedState&&(z.flags|=2048,sh(9,{destroy:void 0},ah.bind(null,i,n),null)),[r,a,e]}function ah(e,t){e.action=t}function oh(e){var t=om(),n=B;if(n!==null)return ih(t,n,e);om(),t=t.memoizedState,n=om();var r=n.queue.dispatch;return n.memoizedState=e,[t,r,!1]}function sh(e,t,n,r){return e={tag:e,create:n,deps:r,inst:t,next:null},(t=z.updateQueue)===null&&(t=sm(),z.updateQueue=t),(n=t.lastEffect)===null?t.lastEffect=e.next=e:(r=n.next,n.next=e,e.next=r,t.lastEffect=e),e}function ch(){return om().memoizedState}function lh(e,t,n,r){var i=am();z.flags|=e,i.memoizedState=sh(1|t,{destroy:void 0},n,r===void 0?null:r)}function uh(e,t,n,r){var i=om();r=r===void 0?null:r;var a=i.memoizedState.inst;B!==null&&r!==null&&wp(r,B.memoizedState.deps)?i.memoizedState=sh(t,a,n,r):(z.flags|=e,i.memoizedState=sh(1|t,a,n,r))}function dh(e,t){lh(8390656,8,e,t)}function fh(e,t){uh(2048,8,e,t)}function ph(e){z.flags|=4;var t=z.updateQueue;if(t===null)t=sm(),z.updateQueue=t,t.events=[e];else{var n=t.events;n===null?t.events=[e]:n.push(e)}}function mh(e){var t=om().memoizedState;return ph({ref:t,nextImpl:e}),function(){if(W&2)throw Error(i(440));return t.impl.apply(void 0,arguments)}}function hh(e,t){return uh(4,2,e,t)}function gh(e,t){return uh(4,4,e,t)}function _h(e,t){if(typeof t==`function`){e=e();var n=t(e);return function(){typeof n==`function`?n():t(null)}}if(t!=null)return e=e(),t.current=e,function(){t.current=null}}function vh(e,t,n){n=n==null?null:n.concat([e]),uh(4,4,_h.bind(null,t,e),n)}function yh(){}function bh(e,t){var n=om();t=t===void 0?null:t;var r=n.memoizedState;return t!==null&&wp(t,r[1])?r[0]:(n.memoizedState=[e,t],e)}function xh(e,t){var n=om();t=t===void 0?null:t;var r=n.memoizedState;if(t!==null&&wp(t,r[1]))return r[0];if(r=e(),vp){tn(!0);try{e()}finally{tn(!1)}}return n.memoizedState=[r,t],r}function Sh(e,t,n){return n===void 0||mp&0x40000000&&!(q&261930)?e.memoizedState=t:(e.memoizedState=n,e=i4(),z.lanes|=e,a2|=e,n)}function Ch(e,t,n,r){return gs(n,t)?n:Tf.current===null?!(mp&106)||mp&0x40000000&&!(q&261930)?(a_=!0,e.memoizedState=n):(e=i4(),z.lanes|=e,a2|=e,t):(e=Sh(e,n,r),gs(e,t)||(a_=!0),e)}function wh(e,t,n,r,i){var a=A.p;A.p=a!==0&&8>a?a:8;var o=k.T,s={};s.types=o===null?null:o.types,k.T=s,lg(e,!1,t,n);try{var c=i(),l=k.S;l!==null&&l(s,c),typeof c==`object`&&c&&typeof c.then==`function`?cg(e,t,hd(c,r),r4(e)):cg(e,t,r,r4(e))}catch(n){cg(e,t,{then:function(){},status:`rejected`,reason:n},r4())}finally{A.p=a,o!==null&&s.types!==null&&(o.types=s.types),k.T=o}}function Th(){}function Eh(e,t,n,r){if(e.tag!==5)throw Error(i(476));wh(e,eg(e).queue,t,ye,n===null?Th:function(){return tg(e),n(r)})}function eg(e){var t=e.memoizedState;if(t!==null)return t;t={memoizedState:ye,baseState:ye,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:dm,lastRenderedState:ye},next:null};var n={};return t.next={memoizedState:n,baseState:n,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:dm,lastRenderedState:n},next:null},e.memoizedState=t,(e=e.alternate)!==null&&(e.memoizedState=t),t}function tg(e){var t=eg(e);t.next===null&&(t=e.alternate.memoizedState),cg(e,t.next.queue,{},r4())}function ng(){return Tu(v5)}function rg(){return om().memoizedState}function ig(){return om().memoizedState}function ag(e){for(var t=e.return;t!==null;){switch(t.tag){case 24:case 3:var n=r4();e=gf(n);var r=_f(t,e,n);r!==null&&(o4(r,t,n),vf(r,t,n)),t={cache:ad()},e.payload=t;return}t=t.return}}function og(e,t,n){var r=r4();n={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null},ug(e)?dg(t,n):(n=tl(e,t,n,r))!==null&&(o4(n,e,r),fg(n,t,r))}function sg(e,t,n){cg(e,t,n,r4())}function cg(e,t,n,r){var i={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null};if(ug(e))dg(t,i);else{var a=e.alternate;if(e.lanes===0&&(a===null||a.lanes===0)&&(a=t.lastRenderedReducer)!==null)try{var o=t.lastRenderedState,s=a(o,n);if(i.hasEagerState=!0,i.eagerState=s,gs(s,o))return el(e,t,i,0),G===null&&Ec(),!1}catch{}if((n=tl(e,t,i,r))!==null)return o4(n,e,r),fg(n,t,r),!0}return!1}function lg(e,t,n,r){if(r={lane:2,revertLane:r6(),gesture:null,action:r,hasEagerState:!1,eagerState:null,next:null},ug(e)){if(t)throw Error(i(479))}else(t=tl(e,n,r,2))!==null&&o4(t,e,2)}function ug(e){var t=e.alternate;return e===z||t!==null&&t===z}function dg(e,t){_p=gp=!0;var n=e.pending;n===null?t.next=t:(t.next=n.next,n.next=t),e.pending=t}function fg(e,t,n){if(n&4194048){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,yn(e,n)}}var pg={readContext:Tu,use:lm,useCallback:Cp,useContext:Cp,useEffect:Cp,useImperativeHandle:Cp,useLayoutEffect:Cp,useInsertionEffect:Cp,useMemo:Cp,useReducer:Cp,useRef:Cp,useState:Cp,useDebugValue:Cp,useDeferredValue:Cp,useTransition:Cp,useSyncExternalStore:Cp,useId:Cp,useHostTransitionStatus:Cp,useFormState:Cp,useActionState:Cp,useOptimistic:Cp,useMemoCache:Cp,useCacheRefresh:Cp,useEffectEvent:Cp},mg={readContext:Tu,use:lm,useCallback:function(e,t){return am().memoizedState=[e,t===void 0?null:t],e},useContext:Tu,useEffect:dh,useImperativeHandle:function(e,t,n){n=n==null?null:n.concat([e]),lh(4194308,4,_h.bind(null,t,e),n)},useLayoutEffect:function(e,t){return lh(4194308,4,e,t)},useInsertionEffect:function(e,t){lh(4,2,e,t)},useMemo:function(e,t){var n=am();t=t===void 0?null:t;var r=e();if(vp){tn(!0);try{e()}finally{tn(!1)}}return n.memoizedState=[r,t],r},useReducer:function(e,t,n){var r=am();if(n!==void 0){var i=n(t);if(vp){tn(!0);try{n(t)}finally{tn(!1)}}}else i=t;return r.memoizedState=r.baseState=i,e={pending:null,lanes:0,dispatch:null,lastRenderedReducer:e,lastRenderedState:i},r.queue=e,e=e.dispatch=og.bind(null,z,e),[r.memoizedState,e]},useRef:function(e){var t=am();return e={current:e},t.memoizedState=e},useState:function(e){e=bm(e);var t=e.queue,n=sg.bind(null,z,t);return t.dispatch=n,[e.memoizedState,n]},useDebugValue:yh,useDeferredValue:function(e,t){return Sh(am(),e,t)},useTransition:function(){var e=bm(!1);return e=wh.bind(null,z,e.queue,!0,!1),am().memoizedState=e,[!1,e]},useSyncExternalStore:function(e,t,n){var r=z,a=am();if(L){if(n===void 0)throw Error(i(407));n=n()}else{if(n=t(),G===null)throw Error(i(349));q&127||hm(r,t,n)}a.memoizedState=n;var o={value:n,getSnapshot:t};return a.queue=o,dh(_m.bind(null,r,o,e),[e]),r.flags|=2048,sh(9,{destroy:void 0},gm.bind(null,r,o,n,t),null),n},useId:function(){var e=am(),t=G.identifierPrefix;if(L){var n=El,r=Tl;n=(r&~(1<<32-nn(r)-1)).toString(32)+n,t=`_`+t+`R_`+n,n=yp++,0<n&&(t+=`H`+n.toString(32)),t+=`_`}else n=Sp++,t=`_`+t+`r_`+n.toString(32)+`_`;return e.memoizedState=t},useHostTransitionStatus:ng,useFormState:nh,useActionState:nh,useOptimistic:function(e){var t=am();t.memoizedState=t.baseState=e;var n={pending:null,lanes:0,dispatch:null,lastRenderedReducer:null,lastRenderedState:null};return t.queue=n,t=lg.bind(null,z,!0,n),n.dispatch=t,[e,t]},useMemoCache:um,useCacheRefresh:function(){return am().memoizedState=ag.bind(null,z)},useEffectEvent:function(e){var t=am(),n={impl:e};return t.memoizedState=n,function(){if(W&2)throw Error(i(440));return n.impl.apply(void 0,arguments)}}},hg={readContext:Tu,use:lm,useCallback:bh,useContext:Tu,useEffect:fh,useImperativeHandle:vh,useInsertionEffect:hh,useLayoutEffect:gh,useMemo:xh,useReducer:fm,useRef:ch,useState:function(){return fm(dm)},useDebugValue:yh,useDeferredValue:function(e,t){return Ch(om(),B.memoizedState,e,t)},useTransition:function(){var e=fm(dm)[0],t=om().memoizedState;return[typeof e==`boolean`?e:cm(e),t]},useSyncExternalStore:V,useId:rg,useHostTransitionStatus:ng,useFormState:rh,useActionState:rh,useOptimistic:function(e,t){return xm(om(),B,e,t)},useMemoCache:um,useCacheRefresh:ig,useEffectEvent:mh},gg={readContext:Tu,use:lm,useCallback:bh,useContext:Tu,useEffect:fh,useImperativeHandle:vh,useInsertionEffect:hh,useLayoutEffect:gh,useMemo:xh,useReducer:mm,useRef:ch,useState:function(){return mm(dm)},useDebugValue:yh,useDeferredValue:function(e,t){var n=om();return B===null?Sh(n,e,t):Ch(n,B.memoizedState,e,t)},useTransition:function(){var e=mm(dm)[0],t=om().memoizedState;return[typeof e==`boolean`?e:cm(e),t]},useSyncExternalStore:V,useId:rg,useHostTransitionStatus:ng,useFormState:oh,useActionState:oh,useOptimistic:function(e,t){var n=om();return B===null?(n.baseState=e,[e,n.queue.dispatch]):xm(n,B,e,t)},useMemoCache:um,useCacheRefresh:ig,useEffectEvent:mh};function _g(e,t,n,r){t=e.memoizedState,n=n(r,t),n=n==null?t:w({},t,n),e.memoizedState=n,e.lanes===0&&(e.updateQueue.baseState=n)}var vg={enqueueSetState:function(e,t,n){e=e._reactInternals;var r=r4(),i=gf(r);i.payload=t,n!=null&&(i.callback=n),(t=_f(e,i,r))!==null&&(o4(t,e,r),vf(t,e,r))},enqueueReplaceState:function(e,t,n){e=e._reactInternals;var r=r4(),i=gf(r);i.tag=1,i.payload=t,n!=null&&(i.callback=n),(t=_f(e,i,r))!==null&&(o4(t,e,r),vf(t,e,r))},enqueueForceUpdate:function(e,t){e=e._reactInternals;var n=r4(),r=gf(n);r.tag=2,t!=null&&(r.callback=t),(t=_f(e,r,n))!==null&&(o4(t,e,n),vf(t,e,n))}};function yg(e,t,n,r,i,a,o){return typeof(e=e.stateNode).shouldComponentUpdate==`function`?e.shouldComponentUpdate(r,a,o):t.prototype&&t.prototype.isPureReactComponent?!_s(n,r)||!_s(i,a):!0}function bg(e,t,n,r){e=t.state,typeof t.componentWillReceiveProps==`function`&&t.componentWillReceiveProps(n,r),typeof t.UNSAFE_componentWillReceiveProps==`function`&&t.UNSAFE_componentWillReceiveProps(n,r),t.state!==e&&vg.enqueueReplaceState(t,t.state,null)}function xg(e,t){var n=t;if(`ref`in t)for(var r in n={},t)r!==`ref`&&(n[r]=t[r]);if(e=e.defaultProps)for(var i in n===t&&(n=w({},n)),e)n[i]===void 0&&(n[i]=e[i]);return n}function Sg(e){Sc(e)}function Cg(e){console.error(e)}function wg(e){Sc(e)}function Tg(e,t){try{(0,e.onUncaughtError)(t.value,{componentStack:t.stack})}catch(e){setTimeout(function(){throw e})}}function Eg(e,t,n){try{(0,e.onCaughtError)(n.value,{componentStack:n.stack,errorBoundary:t.tag===1?t.stateNode:null})}catch(e){setTimeout(function(){throw e})}}function e_(e,t,n){return n=gf(n),n.tag=3,n.payload={element:null},n.callback=function(){Tg(e,t)},n}function t_(e){return e=gf(e),e.tag=3,e}function n_(e,t,n,r){var i=n.type.getDerivedStateFromError;if(typeof i==`function`){var a=r.value;e.payload=function(){return i(a)},e.callback=function(){Eg(t,n,r)}}var o=n.stateNode;o!==null&&typeof o.componentDidCatch==`function`&&(e.callback=function(){Eg(t,n,r),typeof i!=`function`&&(_2===null?_2=new Set([this]):_2.add(this));var e=r.stack;this.componentDidCatch(r.value,{componentStack:e===null?``:e})})}function r_(e,t,n,r,a){if(n.flags|=32768,typeof r==`object`&&r&&typeof r.then==`function`){if((t=n.alternate)!==null&&Su(t,n,a,!0),(n=rp.current)!==null){switch(n.tag){case 31:case 13:case 19:return ip===null?v4():n.alternate===null&&i2===0&&(i2=3),n.flags&=-257,n.flags|=65536,n.lanes=a,r===wd?n.flags|=16384:((t=n.updateQueue)===null?n.updateQueue=new Set([r]):t.add(r),f3(e,r,a)),!1;case 22:return n.flags|=65536,r===wd?n.flags|=16384:((t=n.updateQueue)===null?(t={transitions:null,markerInstances:null,retryQueue:new Set([r])},n.updateQueue=t):(n=t.retryQueue)===null?t.retryQueue=new Set([r]):n.add(r),f3(e,r,a)),!1}throw Error(i(435,n.tag))}return f3(e,r,a),v4(),!1}if(L)return(t=rp.current)===null?(r!==cu&&(t=Error(i(423),{cause:r}),mu(_l(t,n))),e=e.current.alternate,e.flags|=65536,a&=-a,e.lanes|=a,r=_l(r,n),a=e_(e.stateNode,r,a),yf(e,a),i2!==4&&(i2=2)):(!(t.flags&65536)&&(t.flags|=256),t.flags|=65536,t.lanes=a,r!==cu&&(e=Error(i(422),{cause:r}),mu(_l(e,n)))),!1;var o=Error(i(520),{cause:r});if(o=_l(o,n),u2===null?u2=[o]:u2.push(o),i2!==4&&(i2=2),t===null)return!0;r=_l(r,n),n=t;do{switch(n.tag){case 3:return n.flags|=65536,e=a&-a,n.lanes|=e,e=e_(n.stateNode,r,e),yf(n,e),!1;case 1:if(t=n.type,o=n.stateNode,!(n.flags&128)&&(typeof t.getDerivedStateFromError==`function`||o!==null&&typeof o.componentDidCatch==`function`&&(_2===null||!_2.has(o))))return n.flags|=65536,a&=-a,n.lanes|=a,a=t_(a),n_(a,e,n,r),yf(n,a),!1;break;case 22:if(n.memoizedState!==null)return n.flags|=65536,!1}n=n.return}while(n!==null);return!1}var i_=Error(i(461)),a_=!1;function o_(e,t,n,r){t.child=e===null?ff(t,null,n,r):df(t,e.child,n,r)}function s_(e,t,n,r,i){n=n.render;var a=t.ref;if(`ref`in r){var o={};for(var s in r)s!==`ref`&&(o[s]=r[s])}else o=r;return wu(t),r=Tp(e,t,n,o,a,i),s=nm(),e!==null&&!a_?(rm(e,t,i),s1(e,t,i)):(L&&s&&nu(t),t.flags|=1,o_(e,t,r,i),t.child)}function c_(e,t,n,r,i){if(e===null){var a=n.type;return typeof a==`function`&&!cl(a)&&a.defaultProps===void 0&&n.compare===null?(t.tag=15,t.type=a,l_(e,t,a,r,i)):(e=dl(n.type,null,r,t,t.mode,i),e.ref=t.ref,e.return=t,t.child=e)}if(a=e.child,!c1(e,i)){var o=a.memoizedProps;if(n=n.compare,n=n===null?_s:n,n(o,r)&&e.ref===t.ref)return s1(e,t,i)}return t.flags|=1,e=ll(a,r),e.ref=t.ref,e.return=t,t.child=e}function l_(e,t,n,r,i){if(e!==null){var a=e.memoizedProps;if(_s(a,r)&&e.ref===t.ref){if(a_=!1,t.pendingProps=r=a,c1(e,i))e.flags&131072&&(a_=!0);else return t.lanes=e.lanes,s1(e,t,i)}}return __(e,t,n,r,i)}function u_(e,t,n,r){var i=r.children,a=e===null?null:e.memoizedState;if(e===null&&t.stateNode===null&&(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),r.mode===`hidden`){if(t.flags&128){if(a=a===null?n:a.baseLanes|n,e!==null){for(r=t.child=e.child,i=0;r!==null;)i=i|r.lanes|r.childLanes,r=r.sibling;r=i&~a}else r=0,t.child=null;return f_(e,t,a,n,r)}if(n&536870912)t.memoizedState={baseLanes:0,cachePool:null},e!==null&&yd(t,a===null?null:a.cachePool),a===null?tp():ep(t,a),sp(t);else return r=t.lanes=536870912,f_(e,t,a===null?n:a.baseLanes|n,n,r)}else a===null?(e!==null&&yd(t,null),tp(),cp()):(yd(t,a.cachePool),ep(t,a),cp(),t.memoizedState=null);return o_(e,t,i,n),t.child}function d_(e,t){return e!==null&&e.tag===22||t.stateNode!==null||(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),t.sibling}function f_(e,t,n,r,i){var a=vd();return a=a===null?null:{parent:id._currentValue,pool:a},t.memoizedState={baseLanes:n,cachePool:a},e!==null&&yd(t,null),tp(),sp(t),e!==null&&Su(e,t,r,!0),t.childLanes=i,null}function p_(e,t){return t=E_({mode:t.mode,children:t.children},e.mode),t.ref=e.ref,e.child=t,t.return=e,t}function m_(e,t,n){return df(t,e.child,null,n),e=p_(t,t.pendingProps),e.flags|=2,lp(t),t.memoizedState=null,e}function h_(e,t,n){var r=t.pendingProps,a=!!(t.flags&128);if(t.flags&=-129,e===null){if(L){if(r.mode===`hidden`)return e=p_(t,r),t.lanes=536870912,e.memoizedState={baseLanes:0,cachePool:null},d_(null,e);if(op(t),(e=I)?(e=E8(e,su),(e=e!==null&&e.data===`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:wl===null?null:{id:Tl,overflow:El},retryLane:536870912,hydrationErrors:null},n=ml(e),n.return=t,t.child=n,au=t,I=null)):e=null,e===null)throw lu(t);return t.lanes=536870912,null}return p_(t,r)}var o=e.memoizedState;if(o!==null){var s=o.dehydrated;if(op(t),a){if(t.flags&256)t.flags&=-257,t=m_(e,t,n);else if(t.memoizedState!==null)t.child=e.child,t.flags|=128,t=null;else throw Error(i(558))}else if(a_||Su(e,t,n,!1),a=(n&e.childLanes)!==0,a_||a){if(Tf.current===null){if((r=G)!==null&&(s=bn(r,n))!==0&&s!==o.retryLane)throw o.retryLane=s,nl(e,s),o4(r,e,s),i_;v4()}t=m_(e,t,n)}else e=o.treeContext,I=rx(s.nextSibling),au=t,L=!0,ou=null,su=!1,e!==null&&iu(t,e),t=p_(t,r),t.flags|=0x8001000;return t}return e=ll(e.child,{mode:r.mode,children:r.children}),e.ref=t.ref,t.child=e,e.return=t,e}function g_(e,t){var n=t.ref;if(n===null)e!==null&&e.ref!==null&&(t.flags|=4194816);else{if(typeof n!=`function`&&typeof n!=`object`)throw Error(i(284));(e===null||e.ref!==n)&&(t.flags|=4194816)}}function __(e,t,n,r,i){return wu(t),n=Tp(e,t,n,r,void 0,i),r=nm(),e!==null&&!a_?(rm(e,t,i),s1(e,t,i)):(L&&r&&nu(t),t.flags|=1,o_(e,t,n,i),t.child)}function v_(e,t,n,r,i,a){return wu(t),t.updateQueue=null,n=em(t,r,n,i),Ep(e),r=nm(),e!==null&&!a_?(rm(e,t,a),s1(e,t,a)):(L&&r&&nu(t),t.flags|=1,o_(e,t,n,a),t.child)}function y_(e,t,n,r,i){if(wu(t),t.stateNode===null){var a=al,o=n.contextType;typeof o==`object`&&o&&(a=Tu(o)),a=new n(r,a),t.memoizedState=a.state!==null&&a.state!==void 0?a.state:null,a.updater=vg,t.stateNode=a,a._reactInternals=t,a=t.stateNode,a.props=r,a.state=t.memoizedState,a.refs={},mf(t),o=n.contextType,a.context=typeof o==`object`&&o?Tu(o):al,a.state=t.memoizedState,typeof(o=n.getDerivedStateFromProps)==`function`&&(_g(t,n,o,r),a.state=t.memoizedState),typeof n.getDerivedStateFromProps==`function`||typeof a.getSnapshotBeforeUpdate==`function`||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(o=a.state,typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount(),o!==a.state&&vg.enqueueReplaceState(a,a.state,null),Sf(t,r,a,i),xf(),a.state=t.memoizedState),typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!0}else if(e===null){a=t.stateNode;var s=t.memoizedProps,c=xg(n,s);a.props=c;var l=a.context,u=n.contextType;o=al,typeof u==`object`&&u&&(o=Tu(u));var d=n.getDerivedStateFromProps;u=typeof d==`function`||typeof a.getSnapshotBeforeUpdate==`function`,s=t.pendingProps!==s,u||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(s||l!==o)&&bg(t,a,r,o),pf=!1;var f=t.memoizedState;a.state=f,Sf(t,r,a,i),xf(),l=t.memoizedState,s||f!==l||pf?(typeof d==`function`&&(_g(t,n,d,r),l=t.memoizedState),(c=pf||yg(t,n,c,r,f,l,o))?(u||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount()),typeof a.componentDidMount==`function`&&(t.flags|=4194308)):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),t.memoizedProps=r,t.memoizedState=l),a.props=r,a.state=l,a.context=o,r=c):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!1)}else{a=t.stateNode,hf(e,t),o=t.memoizedProps,u=xg(n,o),a.props=u,d=t.pendingProps,f=a.context,l=n.contextType,c=al,typeof l==`object`&&l&&(c=Tu(l)),s=n.getDerivedStateFromProps,(l=typeof s==`function`||typeof a.getSnapshotBeforeUpdate==`function`)||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(o!==d||f!==c)&&bg(t,a,r,c),pf=!1,f=t.memoizedState,a.state=f,Sf(t,r,a,i),xf();var p=t.memoizedState;o!==d||f!==p||pf||e!==null&&e.dependencies!==null&&Cu(e.dependencies)?(typeof s==`function`&&(_g(t,n,s,r),p=t.memoizedState),(u=pf||yg(t,n,u,r,f,p,c)||e!==null&&e.dependencies!==null&&Cu(e.dependencies))?(l||typeof a.UNSAFE_componentWillUpdate!=`function`&&typeof a.componentWillUpdate!=`function`||(typeof a.componentWillUpdate==`function`&&a.componentWillUpdate(r,p,c),typeof a.UNSAFE_componentWillUpdate==`function`&&a.UNSAFE_componentWillUpdate(r,p,c)),typeof a.componentDidUpdate==`function`&&(t.flags|=4),typeof a.getSnapshotBeforeUpdate==`function`&&(t.flags|=1024)):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),t.memoizedProps=r,t.memoizedState=p),a.props=r,a.state=p,a.context=c,r=u):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),r=!1)}return a=r,g_(e,t),r=!!(t.flags&128),a||r?(a=t.stateNode,n=r&&typeof n.getDerivedStateFromError!=`function`?null:a.render(),t.flags|=1,e!==null&&r?(t.child=df(t,e.child,null,i),t.child=df(t,null,n,i)):o_(e,t,n,i),t.memoizedState=a.state,e=t.child):e=s1(e,t,i),e}function b_(e,t,n,r){return fu(),t.flags|=256,o_(e,t,n,r),t.child}var x_={dehydrated:null,treeContext:null,retryLane:0,hydrationErrors:null};function S_(e){return{baseLanes:e,cachePool:bd()}}function C_(e,t,n){return e=e===null?0:e.childLanes&~n,t&&(e|=c2),e}function w_(e,t,n){var r=t.pendingProps,i=!1,a=!!(t.flags&128),o;if((o=a)||(o=e!==null&&e.memoizedState===null?!1:!!(up.current&2)),o&&(i=!0,t.flags&=-129),o=!!(t.flags&32),t.flags&=-33,e===null){if(L){if(i?ap(t):cp(),(e=I)?(e=E8(e,su),(e=e!==null&&e.data!==`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:wl===null?null:{id:Tl,overflow:El},retryLane:536870912,hydrationErrors:null},n=ml(e),n.return=t,t.child=n,au=t,I=null)):e=null,e===null)throw lu(t);return t.lanes=tx(e)?32:536870912,null}return a=r.children,r=r.fallback,i?(cp(),i=t.mode,a=E_({mode:`hidden`,children:a},i),r=fl(r,i,n,null),a.return=t,r.return=t,a.sibling=r,t.child=a,r=t.child,r.memoizedState=S_(n),r.childLanes=C_(e,o,n),t.memoizedState=x_,d_(null,r)):(ap(t),T_(t,a))}var s=e.memoizedState;if(s!==null){var c=s.dehydrated;if(c!==null)return t1(e,t,a,o,r,c,s,n)}return i?(cp(),i=r.fallback,a=t.mode,s=e.child,c=s.sibling,r=ll(s,{mode:`hidden`,children:r.children}),r.subtreeFlags=s.subtreeFlags&0x47f00000,c===null?(i=fl(i,a,n,null),i.flags|=2):i=ll(c,i),i.return=t,r.return=t,r.sibling=i,t.child=r,d_(null,r),r=t.child,(i=e.child.memoizedState)===null?i=S_(n):((a=i.cachePool)===null?a=bd():(s=id._currentValue,a=a.parent===s?a:{parent:s,pool:s}),i={baseLanes:i.baseLanes|n,cachePool:a}),r.memoizedState=i,r.childLanes=C_(e,o,n),t.memoizedState=x_,d_(e.child,r)):(ap(t),n=e.child,e=n.sibling,n=ll(n,{mode:`visible`,children:r.children}),n.return=t,n.sibling=null,e!==null&&((o=t.deletions)===null?(t.deletions=[e],t.flags|=16):o.push(e)),t.child=n,t.memoizedState=null,n)}function T_(e,t){return t=E_({mode:`visible`,children:t},e.mode),t.return=e,e.child=t}function E_(e,t){return e=sl(22,e,null,t),e.lanes=0,e}function e1(e,t,n){return df(t,e.child,null,n),e=T_(t,t.pendingProps.children),e.flags|=2,t.memoizedState=null,e}function t1(e,t,n,r,a,o,s,c){if(n)return t.flags&256?(ap(t),t.flags&=-257,e1(e,t,c)):t.memoizedState===null?(cp(),o=a.fallback,s=t.mode,a=E_({mode:`visible`,children:a.children},s),o=fl(o,s,c,null),o.flags|=2,a.return=t,o.return=t,a.sibling=o,t.child=a,df(t,e.child,null,c),a=t.child,a.memoizedState=S_(c),a.childLanes=C_(e,r,c),t.memoizedState=x_,d_(null,a)):(cp(),t.child=e.child,t.flags|=128,null);if(ap(t),tx(o)){if(r=o.nextSibling&&o.nextSibling.dataset)var l=r.dgst;return(r=l)!==``&&(a=Error(i(419)),a.stack=``,a.digest=r,mu({value:a,source:null,stack:null})),e1(e,t,c)}if(a_||Su(e,t,c,!1),r=(c&e.childLanes)!==0,a_||r){if(Tf.current!==null)return e1(e,t,c);if((r=G)!==null&&(a=bn(r,c))!==0&&a!==s.retryLane)throw s.retryLane=a,nl(e,a),o4(r,e,a),i_;return ex(o)||v4(),e1(e,t,c)}return ex(o)?(t.flags|=192,t.child=e.child,null):(e=s.treeContext,I=rx(o.nextSibling),au=t,L=!0,ou=null,su=!1,e!==null&&iu(t,e),t=T_(t,a.children),t.flags|=0x8001000,t)}function n1(e,t,n){e.lanes|=t;var r=e.alternate;r!==null&&(r.lanes|=t),bu(e.return,t,n)}function H(e){for(var t=null;e!==null;){var n=e.alternate;n!==null&&pp(n)===null&&(t=e),e=e.sibling}return t}function r1(e,t,n,r,i,a){var o=e.memoizedState;o===null?e.memoizedState={isBackwards:t,rendering:null,renderingStartTime:0,last:r,tail:n,tailMode:i,treeForkCount:a}:(o.isBackwards=t,o.rendering=null,o.renderingStartTime=0,o.last=r,o.tail=n,o.tailMode=i,o.treeForkCount=a)}function i1(e){var t=e.child;for(e.child=null;t!==null;){var n=t.sibling;t.sibling=e.child,e.child=t,t=n}}function a1(e,t,n){var r=t.pendingProps,i=r.revealOrder,a=r.tail;r=r.children;var o=up.current;if(t.flags&128)return dp(t,o),null;var s=!!(o&2);if(s?(o=o&1|2,t.flags|=128):o&=1,dp(t,o),i===`backwards`&&e!==null?(i1(e),o_(e,t,r,n),i1(e)):o_(e,t,r,n),r=L?xl:0,!s&&e!==null&&e.flags&128)e:for(e=t.child;e!==null;){if(e.tag===13)e.memoizedState!==null&&n1(e,n,t);else if(e.tag===19)n1(e,n,t);else if(e.child!==null){e.child.return=e,e=e.child;continue}if(e===t)break;for(;e.sibling===null;){if(e.return===null||e.return===t)break e;e=e.return}e.sibling.return=e.return,e=e.sibling}switch(i){case`backwards`:(n=H(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null,i1(t)),r1(t,!0,i,null,a,r);break;case`unstable_legacy-backwards`:for(n=null,i=t.child,t.child=null;i!==null;){if((e=i.alternate)!==null&&pp(e)===null){t.child=i;break}e=i.sibling,i.sibling=n,n=i,i=e}r1(t,!0,n,null,a,r);break;case`together`:r1(t,!1,null,null,void 0,r);break;case`independent`:t.memoizedState=null;break;default:(n=H(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null),r1(t,!1,i,n,a,r)}return t.child}function o1(e,t,n){var r=t.pendingProps;return vu(t,t.type,r.value),o_(e,t,r.children,n),t.child}function s1(e,t,n){if(e!==null&&(t.dependencies=e.dependencies),a2|=t.lanes,(n&t.childLanes)===0){if(e!==null){if(Su(e,t,n,!1),(n&t.childLanes)===0)return null}else return null}if(e!==null&&t.child!==e.child)throw Error(i(153));if(t.child!==null){for(e=t.child,n=ll(e,e.pendingProps),t.child=n,n.return=t;e.sibling!==null;)e=e.sibling,n=n.sibling=ll(e,e.pendingProps),n.return=t;n.sibling=null}return t.child}function c1(e,t){return(e.lanes&t)!==0||!!((e=e.dependencies)!==null&&Cu(e))}function l1(e,t,n){switch(t.tag){case 3:tt(t,t.stateNode.containerInfo),vu(t,id,e.memoizedState.cache),fu();break;case 27:case 5:rt(t);break;case 4:tt(t,t.stateNode.containerInfo);break;case 10:vu(t,t.type,t.memoizedProps.value);break;case 31:if(t.memoizedState!==null)return t.flags|=128,op(t),null;break;case 13:var r=t.memoizedState;if(r!==null){if(r.dehydrated!==null)return ap(t),t.flags|=128,null;r=Su(e,t,n,!1);var i=t.child.childLanes;return r||(n&i)!==0?w_(e,t,n):(ap(t),(e=s1(e,t,n))===null?null:e.sibling)}ap(t);break;case 19:if(t.flags&128)return a1(e,t,n);if(i=!!(e.flags&128),r=(n&t.childLanes)!==0,r||=(Su(e,t,n,!1),(n&t.childLanes)!==0),i){if(r)return a1(e,t,n);t.flags|=128}if((i=t.memoizedState)!==null&&(i.rendering=null,i.tail=null,i.lastEffect=null),dp(t,up.current),r)break;return null;case 22:return t.lanes=0,u_(e,t,n,t.pendingProps);case 24:vu(t,id,e.memoizedState.cache)}return s1(e,t,n)}function u1(e,t,n){if(e!==null){if(e.memoizedProps!==t.pendingProps)a_=!0;else{if(!c1(e,n)&&!(t.flags&128))return a_=!1,l1(e,t,n);a_=!!(e.flags&131072)}}else a_=!1,L&&t.flags&1048576&&tu(t,xl,t.index);switch(t.lanes=0,t.tag){case 16:e:{var r=t.pendingProps;if(e=ef(t.elementType),t.type=e,typeof e==`function`)cl(e)?(r=xg(e,r),t.tag=1,t=y_(null,t,e,r,n)):(t.tag=0,t=__(null,t,e,r,n));else{if(e!=null){var a=e.$$typeof;if(a===O){t.tag=11,t=s_(null,t,e,r,n);break e}if(a===se){t.tag=14,t=c_(null,t,e,r,n);break e}if(a===ie){t.tag=10,t.type=e,t=o1(null,t,n);break e}}throw t=_e(e)||e,Error(i(306,t,``))}}return t;case 0:return __(e,t,t.type,t.pendingProps,n);case 1:return r=t.type,a=xg(r,t.pendingProps),y_(e,t,r,a,n);case 3:e:{if(tt(t,t.stateNode.containerInfo),e===null)throw Error(i(387));r=t.pendingProps;var o=t.memoizedState;a=o.element,hf(e,t),Sf(t,r,null,n);var s=t.memoizedState;if(r=s.cache,vu(t,id,r),r!==o.cache&&xu(t,[id],n,!0),xf(),r=s.element,o.isDehydrated){if(o={element:r,isDehydrated:!1,cache:s.cache},t.updateQueue.baseState=o,t.memoizedState=o,t.flags&256){t=b_(e,t,r,n);break e}if(r!==a){a=_l(Error(i(424)),t),mu(a),t=b_(e,t,r,n);break e}for(e=(e=t.stateNode.containerInfo).nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,I=rx(e.firstChild),au=t,L=!0,ou=null,su=!0,n=ff(t,null,r,n),t.child=n;n;)n.flags=n.flags&-3|0x8001000,n=n.sibling}else{if(fu(),r===a){t=s1(e,t,n);break e}o_(e,t,r,n)}t=t.child}return t;case 26:return g_(e,t),e===null?(n=_x(t.type,null,t.pendingProps,null))?t.memoizedState=n:L||(t.stateNode=cb(t.type,t.pendingProps,Ee.current,t)):t.memoizedState=_x(t.type,e.memoizedProps,t.pendingProps,e.memoizedState),null;case 27:return rt(t),e===null&&L&&(r=t.stateNode=cx(t.type,t.pendingProps,Ee.current),au=t,su=!0,a=I,_b(t.type)?(ix=a,I=rx(r.firstChild)):I=a),o_(e,t,t.pendingProps.children,n),g_(e,t),e===null&&(t.flags|=4194304),t.child;case 5:return e===null&&L&&((a=r=I)&&((r=w8(r,t.type,t.pendingProps,su))===null?a=!1:(t.stateNode=r,au=t,I=rx(r.firstChild),su=!1,a=!0)),a||lu(t)),rt(t),a=t.type,o=t.pendingProps,s=e===null?null:e.memoizedProps,r=o.children,lb(a,o)?r=null:s!==null&&lb(a,s)&&(t.flags|=32),t.memoizedState!==null&&(a=Tp(e,t,tm,null,null,n),v5._currentValue=a),g_(e,t),o_(e,t,r,n),t.child;case 6:return e===null&&L&&((e=n=I)&&((n=T8(n,t.pendingProps,su))===null?e=!1:(t.stateNode=n,au=t,I=null,e=!0)),e||lu(t)),null;case 13:return w_(e,t,n);case 4:return tt(t,t.stateNode.containerInfo),r=t.pendingProps,e===null?t.child=df(t,null,r,n):o_(e,t,r,n),t.child;case 11:return s_(e,t,t.type,t.pendingProps,n);case 7:return r=t.pendingProps,g_(e,t),o_(e,t,r,n),t.child;case 8:case 12:return o_(e,t,t.pendingProps.children,n),t.child;case 10:return o1(e,t,n);case 9:return a=t.type._context,r=t.pendingProps.children,wu(t),a=Tu(a),r=r(a),t.flags|=1,o_(e,t,r,n),t.child;case 14:return c_(e,t,t.type,t.pendingProps,n);case 15:return l_(e,t,t.type,t.pendingProps,n);case 19:return a1(e,t,n);case 31:return h_(e,t,n);case 22:return u_(e,t,n,t.pendingProps);case 24:return wu(t),r=Tu(id),e===null?((a=vd())===null&&(a=G,o=ad(),a.pooledCache=o,o.refCount++,o!==null&&(a.pooledCacheLanes|=n),a=o),t.memoizedState={parent:r,cache:a},mf(t),vu(t,id,a)):((e.lanes&n)!==0&&(hf(e,t),Sf(t,null,null,n),xf()),a=e.memoizedState,o=t.memoizedState,a.parent===r?(r=o.cache,vu(t,id,r),r!==a.cache&&xu(t,[id],n,!0)):(a={parent:r,cache:r},t.memoizedState=a,t.lanes===0&&(t.memoizedState=t.updateQueue.baseState=a),vu(t,id,r))),o_(e,t,t.pendingProps.children,n),t.child;case 30:return t.stateNode===null&&(t.stateNode={autoName:null,paired:null,clones:null,ref:null}),(r=t.pendingProps).name!=null&&r.name!==`auto`?t.flags|=e===null?18882560:18874368:L&&nu(t),e!==null&&e.memoizedProps.name!==r.name?t.flags|=4194816:g_(e,t),o_(e,t,r.children,n),t.child;case 29:throw t.pendingProps}throw Error(i(156,t.tag))}function d1(e){e.flags|=4}function f1(e,t,n,r,i){var a;if((a=!!(e.mode&32))&&(a=n===null?a5(t,r):a5(t,r)&&(r.src!==n.src||r.srcSet!==n.srcSet)),a){if(e.flags|=16777216,(i&335544128)===i){if(e.stateNode.complete)e.flags|=8192;else if(h4())e.flags|=8192;else throw tf=wd,Sd}}else e.flags&=-16777217}function p1(e,t){if(t.type!==`stylesheet`||t.state.loading&4)e.flags&=-16777217;else if(e.flags|=16777216,!o5(t)){if(h4())e.flags|=8192;else throw tf=wd,Sd}}function m1(e,t){t!==null&&(e.flags|=4),e.flags&16384&&(t=e.tag===22?536870912:mn(),e.lanes|=t,l2|=t)}function h1(e,t){if(!L)switch(e.tailMode){case`visible`:break;case`collapsed`:for(var n=e.tail,r=null;n!==null;)n.alternate!==null&&(r=n),n=n.sibling;r===null?t||e.tail===null?e.tail=null:e.tail.sibling=null:r.sibling=null;break;default:for(t=e.tail,n=null;t!==null;)t.alternate!==null&&(n=t),t=t.sibling;n===null?e.tail=null:n.sibling=null}}function g1(e){var t=e.alternate!==null&&e.alternate.child===e.child,n=0,r=0;if(t)for(var i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags&0x47f00000,r|=i.flags&0x47f00000,i.return=e,i=i.sibling;else for(i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags,r|=i.flags,i.return=e,i=i.sibling;return e.subtreeFlags|=r,e.childLanes=n,t}function _1(e,t,n){var r=t.pendingProps;switch(ru(t),t.tag){case 16:case 15:case 0:case 11:case 7:case 8:case 12:case 9:case 14:case 1:return g1(t),null;case 3:return n=t.stateNode,r=null,e!==null&&(r=e.memoizedState.cache),t.memoizedState.cache!==r&&(t.flags|=2048),yu(id),nt(),n.pendingContext&&(n.context=n.pendingContext,n.pendingContext=null),(e===null||e.child===null)&&(du(t)?d1(t):e===null||e.memoizedState.isDehydrated&&!(t.flags&256)||(t.flags|=1024,pu())),g1(t),null;case 26:var a=t.type,o=t.memoizedState;return e===null?(d1(t),o===null?(g1(t),f1(t,a,null,r,n)):(g1(t),p1(t,o))):o?o===e.memoizedState?(g1(t),t.flags&=-16777217):(d1(t),g1(t),p1(t,o)):((e=e.memoizedProps)!==r&&d1(t),g1(t),f1(t,a,e,r,n)),null;case 27:if(it(t),n=Ee.current,a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&d1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return g1(t),t.subtreeFlags&=-33554433,null}e=we.current,du(t)?uu(t,e):(e=cx(a,r,n),t.stateNode=e,d1(t))}return g1(t),t.subtreeFlags&=-33554433,null;case 5:if(it(t),a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&d1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return g1(t),t.subtreeFlags&=-33554433,null}if(o=we.current,du(t))uu(t,o);else{var s=ab(Ee.current);switch(o){case 1:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case 2:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;default:switch(a){case`svg`:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case`math`:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;case`script`:o=s.createElement(`div`),o.innerHTML=`<script><\/script>`,o=o.removeChild(o.firstChild);break;case`select`:o=typeof r.is==`string`?s.createElement(`select`,{is:r.is}):s.createElement(`select`),r.multiple?o.multiple=!0:r.size&&(o.size=r.size);break;default:o=typeof r.is==`string`?s.createElement(a,{is:r.is}):s.createElement(a)}}o[Tn]=t,o[En]=r;e:for(s=t.child;s!==null;){if(s.tag===5||s.tag===6)o.appendChild(s.stateNode);else if(s.tag!==4&&s.tag!==27&&s.child!==null){s.child.return=s,s=s.child;continue}if(s===t)break;for(;s.sibling===null;){if(s.return===null||s.return===t)break e;s=s.return}s.sibling.return=s.return,s=s.sibling}switch(t.stateNode=o,T6(o,a,r),a){case`button`:case`input`:case`select`:case`textarea`:r=!!r.autoFocus;break;case`img`:r=!0;break;default:r=!1}r&&d1(t)}}return g1(t),t.subtreeFlags&=-33554433,f1(t,t.type,e===null?null:e.memoizedProps,t.pendingProps,n),null;case 6:if(e&&t.stateNode!=null)e.memoizedProps!==r&&d1(t);else{if(typeof r!=`string`&&t.stateNode===null)throw Error(i(166));if(e=Ee.current,du(t)){if(e=t.stateNode,n=t.memoizedProps,r=null,(a=au)!==null)switch(a.tag){case 27:case 5:r=a.memoizedProps}e[Tn]=t,(e=!!(e.nodeValue===n||r!==null&&!0===r.suppressHydrationWarning||C6(e.nodeValue,n)))||lu(t,!0)}else e=ab(e).createTextNode(r),e[Tn]=t,t.stateNode=e}return g1(t),null;case 31:if(n=t.memoizedState,e===null||e.memoizedState!==null){if(r=du(t),n!==null){if(e===null){if(!r)throw Error(i(318));if(e=t.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(557));e[Tn]=t}else fu(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;g1(t),e=!1}else n=pu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=n),e=!0;if(!e)return t.flags&256?(lp(t),t):(lp(t),null);if(t.flags&128)throw Error(i(558))}return g1(t),null;case 13:if(r=t.memoizedState,e===null||e.memoizedState!==null&&e.memoizedState.dehydrated!==null){if(a=du(t),r!==null&&r.dehydrated!==null){if(e===null){if(!a)throw Error(i(318));if(a=t.memoizedState,!(a=a===null?null:a.dehydrated))throw Error(i(317));a[Tn]=t}else fu(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;g1(t),a=!1}else a=pu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=a),a=!0;if(!a)return t.flags&256?(lp(t),t):(lp(t),null)}return lp(t),t.flags&128?(t.lanes=n,t):(n=r!==null,e=e!==null&&e.memoizedState!==null,n&&(r=t.child,a=null,r.alternate!==null&&r.alternate.memoizedState!==null&&r.alternate.memoizedState.cachePool!==null&&(a=r.alternate.memoizedState.cachePool.pool),o=null,r.memoizedState!==null&&r.memoizedState.cachePool!==null&&(o=r.memoizedState.cachePool.pool),o!==a&&(r.flags|=2048)),n!==e&&n&&(t.child.flags|=8192),m1(t,t.updateQueue),g1(t),null);case 4:return nt(),e===null&&p6(t.stateNode.containerInfo),t.flags|=67108864,g1(t),null;case 10:return yu(t.type),g1(t),null;case 19:if(fp(t),(r=t.memoizedState)===null)return g1(t),null;if(a=!!(t.flags&128),(o=r.rendering)===null){if(a)h1(r,!1);else{if(i2!==0||e!==null&&e.flags&128)for(e=t.child;e!==null;){if((o=pp(e))!==null){for(t.flags|=128,h1(r,!1),e=o.updateQueue,t.updateQueue=e,m1(t,e),t.subtreeFlags=0,e=n,n=t.child;n!==null;)ul(n,e),n=n.sibling;return dp(t,up.current&1|2),L&&eu(t,r.treeForkCount),t.child}e=e.sibling}r.tail!==null&&_t()>h2&&(t.flags|=128,a=!0,h1(r,!1),t.lanes=4194304)}}else{if(!a){if((e=pp(o))!==null){if(t.flags|=128,a=!0,e=e.updateQueue,t.updateQueue=e,m1(t,e),h1(r,!0),r.tail===null&&r.tailMode!==`collapsed`&&r.tailMode!==`visible`&&!o.alternate&&!L)return g1(t),null}else 2*_t()-r.renderingStartTime>h2&&n!==536870912&&(t.flags|=128,a=!0,h1(r,!1),t.lanes=4194304)}r.isBackwards?(o.sibling=t.child,t.child=o):((e=r.last)===null?t.child=o:e.sibling=o,r.last=o)}if(r.tail!==null){e=r.tail;e:{for(n=e;n!==null;){if(n.alternate!==null){n=!1;break e}n=n.sibling}n=!0}return r.rendering=e,r.tail=e.sibling,r.renderingStartTime=_t(),e.sibling=null,o=up.current,o=a?o&1|2:o&1,r.tailMode===`visible`||r.tailMode===`collapsed`||!n||L?dp(t,o):(n=o,j(rp,t),j(up,n),ip===null&&(ip=t)),L&&eu(t,r.treeForkCount),e}return g1(t),null;case 22:case 23:return lp(t),np(),r=t.memoizedState!==null,e===null?r&&(t.flags|=8192):e.memoizedState!==null!==r&&(t.flags|=8192),r?n&536870912&&!(t.flags&128)&&(g1(t),t.subtreeFlags&6&&(t.flags|=8192)):g1(t),(n=t.updateQueue)!==null&&m1(t,n.retryQueue),n=null,e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),r=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(r=t.memoizedState.cachePool.pool),r!==n&&(t.flags|=2048),e!==null&&Ce(_d),null;case 24:return n=null,e!==null&&(n=e.memoizedState.cache),t.memoizedState.cache!==n&&(t.flags|=2048),yu(id),g1(t),null;case 25:return null;case 30:return t.flags|=33554432,g1(t),null}throw Error(i(156,t.tag))}function v1(e,t){switch(ru(t),t.tag){case 1:return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 3:return yu(id),nt(),(e=t.flags)&65536&&!(e&128)?(t.flags=e&-65537|128,t):null;case 26:case 27:case 5:return it(t),null;case 31:if(t.memoizedState!==null){if(lp(t),t.alternate===null)throw Error(i(340));fu()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 13:if(lp(t),(e=t.memoizedState)!==null&&e.dehydrated!==null){if(t.alternate===null)throw Error(i(340));fu()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 19:return fp(t),(e=t.flags)&65536?(t.flags=e&-65537|128,(e=t.memoizedState)!==null&&(e.rendering=null,e.tail=null),t.flags|=4,t):null;case 4:return nt(),null;case 10:return yu(t.type),null;case 22:case 23:return lp(t),np(),e!==null&&Ce(_d),(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 24:return yu(id),null;default:return null}}function y1(e,t){switch(ru(t),t.tag){case 3:yu(id),nt();break;case 26:case 27:case 5:it(t);break;case 4:nt();break;case 31:t.memoizedState!==null&&lp(t);break;case 13:lp(t);break;case 19:fp(t);break;case 10:yu(t.type);break;case 22:case 23:lp(t),np(),e!==null&&Ce(_d);break;case 24:yu(id)}}function b1(e,t){try{var n=t.updateQueue,r=n===null?null:n.lastEffect;if(r!==null){var i=r.next;n=i;do{if((n.tag&e)===e){r=void 0;var a=n.create,o=n.inst;r=a(),o.destroy=r}n=n.next}while(n!==i)}}catch(e){Y(t,t.return,e)}}function x1(e,t,n){try{var r=t.updateQueue,i=r===null?null:r.lastEffect;if(i!==null){var a=i.next;r=a;do{if((r.tag&e)===e){var o=r.inst,s=o.destroy;if(s!==void 0){o.destroy=void 0,i=t;var c=n,l=s;try{l()}catch(e){Y(i,c,e)}}}r=r.next}while(r!==a)}}catch(e){Y(t,t.return,e)}}function S1(e){var t=e.updateQueue;if(t!==null){var n=e.stateNode;try{wf(t,n)}catch(t){Y(e,e.return,t)}}}function C1(e,t,n){n.props=xg(e.type,e.memoizedProps),n.state=e.memoizedState;try{n.componentWillUnmount()}catch(n){Y(e,t,n)}}function w1(e,t){try{var n=e.ref;if(n!==null){switch(e.tag){case 26:case 27:case 5:var r=e.stateNode;break;case 30:var i=e.stateNode,a=yc(e.memoizedProps,i);(i.ref===null||i.ref.name!==a)&&(i.ref=n8(a)),r=i.ref;break;case 7:if(e.stateNode===null){var o=new r8(e);f(e.child,!1,y8,o,void 0,void 0),e.stateNode=o}r=e.stateNode;break;default:r=e.stateNode}typeof n==`function`?e.refCleanup=n(r):n.current=r}}catch(n){Y(e,t,n)}}function T1(e,t){var n=e.ref,r=e.refCleanup;if(n!==null){if(typeof r==`function`)try{r()}catch(n){Y(e,t,n)}finally{e.refCleanup=null,(e=e.alternate)!=null&&(e.refCleanup=null)}else if(typeof n==`function`)try{n(null)}catch(n){Y(e,t,n)}else n.current=null}}function E1(e,t){if((e.tag===5||e.tag===27||e.tag===6)&&e.alternate===null&&t!==null)for(var n=0;n<t.length;n++)x8(e.stateNode,t[n])}function e0(e){for(var t=e.return;t!==null&&(r0(t)&&x8(e.stateNode,t.stateNode),!n0(t));)t=t.return}function t0(e){for(var t=e.return;t!==null&&(r0(t)&&S8(e.stateNode,t.stateNode),!n0(t));)t=t.return}function n0(e){return e.tag===5||e.tag===3||e.tag===27}function r0(e){return e&&e.tag===7&&e.stateNode!==null}function i0(e){var t=e.type,n=e.memoizedProps,r=e.stateNode;try{switch(t){case`button`:case`input`:case`select`:case`textarea`:n.autoFocus&&r.focus();break;case`img`:n.src?r.src=n.src:n.srcSet&&(r.srcset=n.srcSet)}}catch(t){Y(e,e.return,t)}}function a0(e,t,n){try{var r=e.stateNode;eb(r,e.type,n,t),r[En]=t}catch(t){Y(e,e.return,t)}}function o0(e){return e.tag===5||e.tag===3||e.tag===26||e.tag===27&&_b(e.type)||e.tag===4}function s0(e){e:for(;;){for(;e.sibling===null;){if(e.return===null||o0(e.return))return null;e=e.return}for(e.sibling.return=e.return,e=e.sibling;e.tag!==5&&e.tag!==6&&e.tag!==18;){if(e.tag===27&&_b(e.type)||e.flags&2||e.child===null||e.tag===4)continue e;e.child.return=e,e=e.child}if(!(e.flags&2))return e.stateNode}}function c0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?(n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).insertBefore(i,t):((t=n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).appendChild(i),(n=n._reactRootContainer)!=null||t.onclick!==null||(t.onclick=bi)),E1(e,r),N=!0;else if(i!==4&&(i===27&&(E1(e,r),r=null,_b(e.type)&&(n=e.stateNode,t=null)),(e=e.child)!==null))for(c0(e,t,n,r),e=e.sibling;e!==null;)c0(e,t,n,r),e=e.sibling}function l0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?n.insertBefore(i,t):n.appendChild(i),E1(e,r),N=!0;else if(i!==4&&(i===27&&(E1(e,r),r=null,_b(e.type)&&(n=e.stateNode)),(e=e.child)!==null))for(l0(e,t,n,r),e=e.sibling;e!==null;)l0(e,t,n,r),e=e.sibling}function u0(e){var t=e.stateNode,n=e.memoizedProps;try{for(var r=e.type,i=t.attributes;i.length;)t.removeAttributeNode(i[0]);T6(t,r,n),t[Tn]=e,t[En]=n}catch(t){Y(e,e.return,t)}}var d0=!1,f0=null;function p0(e){(e.tag===30||e.subtreeFlags&33554432)&&(d0=!0)}var m0=null;function h0(){var e=m0;return m0=null,e}var g0=0;function _0(e,t,n,r,i){return g0=0,v0(e.child,t,n,r,i)}function v0(e,t,n,r,i){for(var a=!1;e!==null;){if(e.tag===5){var o=e.stateNode;if(r!==null){var s=Cb(o);r.push(s),s.view&&(a=!0)}else a||Cb(o).view&&(a=!0);d0=!0,bb(o,g0===0?t:t+`_`+g0,n),g0++}else e.tag===22&&e.memoizedState!==null||e.tag===30&&i||v0(e.child,t,n,r,i)&&(a=!0);e=e.sibling}return a}function y0(e,t){for(;e!==null;)e.tag===5?xb(e.stateNode,e.memoizedProps):e.tag===22&&e.memoizedState!==null||e.tag===30&&t||y0(e.child,t),e=e.sibling}function b0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if((e.tag!==22||e.memoizedState===null)&&(b0(e),e.tag===30&&e.flags&18874368&&e.stateNode.paired)){var t=e.memoizedProps;if(t.name==null||t.name===`auto`)throw Error(i(544));var n=t.name;(t=xc(t.default,t.share))!==`none`&&(_0(e,n,t,null,!1)||y0(e.child,!1))}e=e.sibling}}function x0(e,t){if(e.tag===30){var n=e.stateNode,r=e.memoizedProps,i=yc(r,n),a=xc(r.default,n.paired?r.share:r.enter);a===`none`?b0(e):_0(e,i,a,null,!1)?(b0(e),n.paired||t||a4(e,r.onEnter)):y0(e.child,!1)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)x0(e,t),e=e.sibling;else b0(e)}function S0(e){if(f0!==null&&f0.size!==0){var t=f0;if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var n=e.memoizedProps,r=n.name;if(r!=null&&r!==`auto`){var i=t.get(r);if(i!==void 0){var a=xc(n.default,n.share);if(a!==`none`&&(_0(e,r,a,null,!1)?(a=e.stateNode,i.paired=a,a.paired=i,a4(e,n.onShare)):y0(e.child,!1)),t.delete(r),t.size===0)break}}}S0(e)}e=e.sibling}}}function C0(e){if(e.tag===30){var t=e.memoizedProps,n=yc(t,e.stateNode),r=f0===null?void 0:f0.get(n),i=xc(t.default,r===void 0?t.exit:t.share);i!==`none`&&(_0(e,n,i,null,!1)?r===void 0?a4(e,t.onExit):(i=e.stateNode,r.paired=i,i.paired=r,f0.delete(n),a4(e,t.onShare)):y0(e.child,!1)),f0!==null&&S0(e)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)C0(e),e=e.sibling;else f0!==null&&S0(e)}function w0(e){for(e=e.child;e!==null;){if(e.tag===30){var t=e.memoizedProps,n=yc(t,e.stateNode);t=xc(t.default,t.update),e.flags&=-5,t!==`none`&&_0(e,n,t,e.memoizedState=[],!1)}else e.subtreeFlags&33554432&&w0(e);e=e.sibling}}function T0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var t=e.stateNode;t.paired!==null&&(t.paired=null,y0(e.child,!1))}T0(e)}e=e.sibling}}function E0(e){if(e.tag===30)e.stateNode.paired=null,y0(e.child,!1),T0(e);else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)E0(e),e=e.sibling;else T0(e)}function ev(e){for(e=e.child;e!==null;)e.tag===30?y0(e.child,!1):e.subtreeFlags&33554432&&ev(e),e=e.sibling}function tv(e,t,n,r,i,a,o){for(var s=!1;t!==null;){if(t.tag===5){var c=t.stateNode;if(a!==null&&g0<a.length){var l=a[g0],u=Cb(c);(l.view||u.view)&&(s=!0);var d;if(d=!(e.flags&4)){if(u.clip)d=!0;else{d=l.rect;var f=u.rect;d=d.y!==f.y||d.x!==f.x||d.height!==f.height||d.width!==f.width}}d&&(e.flags|=4),u.abs?u=!l.abs:(l=l.rect,u=u.rect,u=l.height!==u.height||l.width!==u.width),u&&(e.flags|=32)}else e.flags|=32;e.flags&4&&bb(c,g0===0?n:n+`_`+g0,i),s&&e.flags&4||(m0===null&&(m0=[]),m0.push(c,g0===0?r:r+`_`+g0,t.memoizedProps)),g0++}else(t.tag!==22||t.memoizedState===null)&&(t.tag===30&&o?e.flags|=t.flags&32:tv(e,t.child,n,r,i,a,o)&&(s=!0));t=t.sibling}return s}function nv(e,t){for(e=e.child;e!==null;){if(e.tag===30){var n=e.memoizedProps,r=e.stateNode,i=yc(n,r),a=xc(n.default,n.update);if(t){r=r.clones;var o=r===null?null:r.map(wb)}else o=e.memoizedState,e.memoizedState=null;r=e;var s=e.child;g0=0,i=tv(r,s,i,i,a,o,!1),e.flags&4&&i&&(t||a4(e,n.onUpdate))}else e.subtreeFlags&33554432&&nv(e,t);e=e.sibling}}var rv=!1,U=!1,iv=!1,av=!1,ov=typeof WeakSet==`function`?WeakSet:Set,sv=null,cv=!1,lv=!1,uv=!1,dv=!1;function fv(e,t,n){if(e=e.containerInfo,rb=E5,e=Ss(e),Cs(e)){if(`selectionStart`in e)var r={start:e.selectionStart,end:e.selectionEnd};else e:{r=(r=e.ownerDocument)&&r.defaultView||window;var i=r.getSelection&&r.getSelection();if(i&&i.rangeCount!==0){r=i.anchorNode;var a=i.anchorOffset,o=i.focusNode;i=i.focusOffset;try{r.nodeType,o.nodeType}catch{r=null;break e}var s=0,c=-1,l=-1,u=0,d=0,f=e,p=null;t:for(;;){for(var m;f!==r||a!==0&&f.nodeType!==3||(c=s+a),f!==o||i!==0&&f.nodeType!==3||(l=s+i),f.nodeType===3&&(s+=f.nodeValue.length),(m=f.firstChild)!==null;)p=f,f=m;for(;;){if(f===e)break t;if(p===r&&++u===a&&(c=s),p===o&&++d===i&&(l=s),(m=f.nextSibling)!==null)break;f=p,p=f.parentNode}f=m}r=c===-1||l===-1?null:{start:c,end:l}}else r=null}r||={start:0,end:0}}else r=null;for(ib={focusedElem:e,selectionRange:r},E5=!1,n=(n&335544064)===n,sv=t,t=n?9270:1024;sv!==null;){if(e=sv,n&&(r=e.deletions)!==null)for(a=0;a<r.length;a++)n&&C0(r[a]);if(e.alternate===null&&e.flags&2)n&&p0(e),pv(n);else{if(e.tag===22){if(r=e.alternate,e.memoizedState!==null){r!==null&&r.memoizedState===null&&n&&C0(r),pv(n);continue}if(r!==null&&r.memoizedState!==null){n&&p0(e),pv(n);continue}}r=e.child,(e.subtreeFlags&t)!==0&&r!==null?(r.return=e,sv=r):(n&&w0(e),pv(n))}}f0=null}function pv(e){for(;sv!==null;){var t=sv,n=e,r=t.alternate,a=t.flags;switch(t.tag){case 0:case 11:case 15:break;case 1:if(a&1024&&r!==null){n=void 0,a=r.memoizedProps,r=r.memoizedState;var o=t.stateNode;try{var s=xg(t.type,a);n=o.getSnapshotBeforeUpdate(s,r),o.__reactInternalSnapshotBeforeUpdate=n}catch(e){Y(t,t.return,e)}}break;case 3:if(a&1024){if(r=t.stateNode.containerInfo,(n=r.nodeType)===9)C8(r);else if(n===1)switch(r.nodeName){case`HEAD`:case`HTML`:case`BODY`:C8(r);break;default:r.textContent=``}}break;case 5:case 26:case 27:case 6:case 4:case 17:break;case 30:n&&r!==null&&(n=yc(r.memoizedProps,r.stateNode),a=t.memoizedProps,(a=xc(a.default,a.update))!==`none`&&_0(r,n,a,r.memoizedState=[],!0));break;default:if(a&1024)throw Error(i(163))}if((r=t.sibling)!==null){r.return=t.return,sv=r;break}sv=t.return}}function mv(e,t,n){var r=n.flags;switch(n.tag){case 0:case 11:case 15:sy(e,n),r&4&&b1(5,n);break;case 1:if(sy(e,n),r&4){if(e=n.stateNode,t===null)try{e.componentDidMount()}catch(e){Y(n,n.return,e)}else{var i=xg(n.type,t.memoizedProps);t=t.memoizedState;try{e.componentDidUpdate(i,t,e.__reactInternalSnapshotBeforeUpdate)}catch(e){Y(n,n.return,e)}}}r&64&&S1(n),r&512&&w1(n,n.return);break;case 3:if(sy(e,n),r&64&&(e=n.updateQueue)!==null){if(t=null,n.child!==null)switch(n.child.tag){case 27:case 5:case 1:t=n.child.stateNode}try{wf(e,t)}catch(e){Y(n,n.return,e)}}break;case 27:t===null&&r&4&&u0(n);case 26:case 5:sy(e,n),t===null&&r&4&&i0(n),r&512&&w1(n,n.return);break;case 12:sy(e,n);break;case 31:sy(e,n),r&4&&Cv(e,n);break;case 13:sy(e,n),r&4&&wv(e,n),r&64&&(e=n.memoizedState)!==null&&(e=e.dehydrated)!==null&&(n=h3.bind(null,n),nx(e,n));break;case 22:if(!(r=n.memoizedState!==null||rv)){var a=t!==null&&t.memoizedState!==null||U;t=rv,i=U,rv=r,(U=a)&&!i?(r=2,n.subtreeFlags&8772&&(r|=1),ly(e,n,r)):sy(e,n),rv=t,U=i}break;case 30:sy(e,n),r&512&&w1(n,n.return);break;case 7:r&512&&w1(n,n.return);default:sy(e,n)}}function hv(e,t){for(e=e.child;e!==null;)gv(e,t),e=e.sibling}function gv(e,t){switch(e.tag){case 5:case 26:try{var n=e.stateNode;if(t){var r=n.style;typeof r.setProperty==`function`?r.setProperty(`display`,`none`,`important`):r.display=`none`}else{var i=e.stateNode,a=e.memoizedProps.style,o=a!=null&&a.hasOwnProperty(`display`)?a.display:null;i.style.display=o==null||typeof o==`boolean`?``:(``+o).trim()}}catch(t){Y(e,e.return,t)}_v(e,t);break;case 6:try{e.stateNode.nodeValue=t?``:e.memoizedProps,N=!0}catch(t){Y(e,e.return,t)}break;case 18:try{var s=e.stateNode;t?yb(s,!0):yb(e.stateNode,!1)}catch(t){Y(e,e.return,t)}break;case 22:case 23:e.memoizedState===null&&hv(e,t);break;default:hv(e,t)}}function _v(e,t){if(e.subtreeFlags&67108864)for(e=e.child;e!==null;){e:{var n=e,r=t;switch(n.tag){case 4:gv(n,r);break e;case 22:n.memoizedState===null&&_v(n,r);break e;default:_v(n,r)}}e=e.sibling}}function vv(e){var t=e.alternate;t!==null&&(e.alternate=null,vv(t)),e.child=null,e.deletions=null,e.sibling=null,e.tag===5&&(t=e.stateNode)!==null&&sr(t),e.stateNode=null,e.return=null,e.dependencies=null,e.memoizedProps=null,e.memoizedState=null,e.pendingProps=null,e.stateNode=null,e.updateQueue=null}var yv=null,bv=!1;function xv(e,t,n){for(n=n.child;n!==null;)Sv(e,t,n),n=n.sibling}function Sv(e,t,n){if(en&&typeof en.onCommitFiberUnmount==`function`)try{en.onCommitFiberUnmount(Et,n)}catch{}switch(n.tag){case 26:U||T1(n,t),xv(e,t,n),n.memoizedState?n.memoizedState.count--:n.stateNode&&!U&&(n=n.stateNode).parentNode.removeChild(n);break;case 27:U||T1(n,t),t0(n);var r=yv,i=bv;_b(n.type)&&(yv=n.stateNode,bv=!1),xv(e,t,n),lx(n.stateNode,n.type,n.memoizedProps),yv=r,bv=i;break;case 5:U||T1(n,t),t0(n);case 6:if(n.tag===6&&t0(n),r=yv,i=bv,yv=null,xv(e,t,n),yv=r,bv=i,yv!==null){if(bv)try{(yv.nodeType===9?yv.body:yv.nodeName===`HTML`?yv.ownerDocument.body:yv).removeChild(n.stateNode),N=!0}catch(e){Y(n,t,e)}else try{yv.removeChild(n.stateNode),N=!0}catch(e){Y(n,t,e)}}break;case 18:yv!==null&&(bv?(e=yv,vb(e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,n.stateNode),$(e)):vb(yv,n.stateNode));break;case 4:r=yv,i=bv,yv=n.stateNode.containerInfo,bv=!0,xv(e,t,n),yv=r,bv=i;break;case 0:case 11:case 14:case 15:x1(2,n,t),U||x1(4,n,t),xv(e,t,n);break;case 1:U||(T1(n,t),typeof(r=n.stateNode).componentWillUnmount==`function`&&C1(n,t,r)),xv(e,t,n);break;case 21:xv(e,t,n);break;case 22:U=(r=U)||n.memoizedState!==null,xv(e,t,n),U=r;break;case 30:T1(n,t),xv(e,t,n);break;case 7:U||T1(n,t),xv(e,t,n);break;default:xv(e,t,n)}}function Cv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null){e=e.dehydrated;try{$(e)}catch(e){Y(t,t.return,e)}}}function wv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null&&(e=e.dehydrated)!==null)try{$(e)}catch(e){Y(t,t.return,e)}}function Tv(e){switch(e.tag){case 31:case 13:case 19:var t=e.stateNode;return t===null&&(t=e.stateNode=new ov),t;case 22:return e=e.stateNode,(t=e._retryCache)===null&&(t=e._retryCache=new ov),t;default:throw Error(i(435,e.tag))}}function Ev(e,t){var n=Tv(e);t.forEach(function(t){if(!n.has(t)){n.add(t);var r=g3.bind(null,e,t);t.then(r,r)}})}function ey(e,t,n){var r=t.deletions;if(r!==null)for(var a=0;a<r.length;a++){var o=r[a],s=e,c=t,l=c;e:for(;l!==null;){switch(l.tag){case 27:if(_b(l.type)){yv=l.stateNode,bv=!1;break e}break;case 5:yv=l.stateNode,bv=!1;break e;case 3:case 4:yv=l.stateNode.containerInfo,bv=!0;break e}l=l.return}if(yv===null)throw Error(i(160));Sv(s,c,o),yv=null,bv=!1,(s=o.alternate)!==null&&(s.return=null),o.return=null}if(t.subtreeFlags&13886)for(t=t.child;t!==null;)ny(t,e,n),t=t.sibling}var ty=null;function ny(e,t,n){var r=e.alternate,a=e.flags;switch(e.tag){case 0:case 11:case 14:case 15:if(a&4&&(r=e.updateQueue,(r=r===null?null:r.events)!==null))for(var o=0;o<r.length;o++){var s=r[o];s.ref.impl=s.nextImpl}ey(t,e,n),ry(e),a&4&&(x1(3,e,e.return),b1(3,e),x1(5,e,e.return));break;case 1:ey(t,e,n),ry(e),a&512&&(U||r===null||T1(r,r.return)),a&64&&rv&&(e=e.updateQueue)!==null&&(t=e.callbacks)!==null&&(n=e.shared.hiddenCallbacks,e.shared.hiddenCallbacks=n===null?t:n.concat(t));break;case 26:if(o=ty,ey(t,e,n),ry(e),a&512&&(U||r===null||T1(r,r.return)),a&4){if(a=r===null?null:r.memoizedState,n=e.memoizedState,r===null){if(n===null){if(e.stateNode===null){if(rv)e.stateNode=cb(e.type,e.memoizedProps,t.containerInfo,e);else{e:{t=e.type,n=e.memoizedProps,a=o.ownerDocument||o;t:switch(t){case`title`:(!(r=a.getElementsByTagName(`title`)[0])||r[ar]||r[Tn]||r.namespaceURI===`http://www.w3.org/2000/svg`||r.hasAttribute(`itemprop`))&&(r=a.createElement(t),a.head.insertBefore(r,a.querySelector(`head > title`))),T6(r,t,n),r[Tn]=e,fr(r),t=r;break e;case`link`:if(o=n5(`link`,`href`,a).get(t+(n.href||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`href`)===(n.href==null||n.href===``?null:n.href)&&r.getAttribute(`rel`)===(n.rel==null?null:n.rel)&&r.getAttribute(`title`)===(n.title==null?null:n.title)&&r.getAttribute(`crossorigin`)===(n.crossOrigin==null?null:n.crossOrigin)){o.splice(s,1);break t}}r=a.createElement(t),T6(r,t,n),a.head.appendChild(r);break;case`meta`:if(o=n5(`meta`,`content`,a).get(t+(n.content||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`content`)===(n.content==null?null:``+n.content)&&r.getAttribute(`name`)===(n.name==null?null:n.name)&&r.getAttribute(`property`)===(n.property==null?null:n.property)&&r.getAttribute(`http-equiv`)===(n.httpEquiv==null?null:n.httpEquiv)&&r.getAttribute(`charset`)===(n.charSet==null?null:n.charSet)){o.splice(s,1);break t}}r=a.createElement(t),T6(r,t,n),a.head.appendChild(r);break;default:throw Error(i(468,t))}r[Tn]=e,fr(r),t=r}e.stateNode=t}}else rv||r5(o,e.type,e.stateNode)}else e.stateNode=wx(o,n,e.memoizedProps)}else a===n?n===null&&e.stateNode!==null&&a0(e,e.memoizedProps,r.memoizedProps):(a===null?(t=r.stateNode)===null||U||t.parentNode.removeChild(t):a.count--,n===null?rv||r5(o,e.type,e.stateNode):wx(o,n,e.memoizedProps))}break;case 27:ey(t,e,n),ry(e),a&512&&(U||r===null||T1(r,r.return)),r!==null&&a&4&&a0(e,e.memoizedProps,r.memoizedProps);break;case 5:if(o=iv,iv=!1,ey(t,e,n),iv=o,ry(e),a&512&&(U||r===null||T1(r,r.return)),e.flags&32){t=e.stateNode;try{fi(t,``),N=!0}catch(t){Y(e,e.return,t)}}a&4&&e.stateNode!=null&&(t=e.memoizedProps,a0(e,t,r===null?t:r.memoizedProps)),a&1024&&(av=!0);break;case 6:if(ey(t,e,n),ry(e),a&4){if(e.stateNode===null)throw Error(i(162));t=e.memoizedProps,n=e.stateNode;try{n.nodeValue=t,N=!0}catch(t){Y(e,e.return,t)}}break;case 3:if(N=!1,t5=null,o=ty,ty=px(t.containerInfo),ey(t,e,n),ty=o,ry(e),a&4&&r!==null&&r.memoizedState.isDehydrated)try{$(t.containerInfo)}catch(t){Y(e,e.return,t)}av&&(av=!1,iy(e)),N=!1;break;case 4:a=iv,iv=rv,r=Sr(),o=ty,ty=px(e.stateNode.containerInfo),ey(t,e,n),ry(e),ty=o,N&&lv&&(uv=!0),N=r,iv=a;break;case 12:ey(t,e,n),ry(e);break;case 31:ey(t,e,n),ry(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Ev(e,t));break;case 13:ey(t,e,n),ry(e),e.child.flags&8192&&e.memoizedState!==null!=(r!==null&&r.memoizedState!==null)&&(p2=_t()),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Ev(e,t));break;case 22:o=e.memoizedState!==null,s=r!==null&&r.memoizedState!==null;var c=rv,l=U,u=iv;rv=c||o,iv=u||o,U=l||s,ey(t,e,n),U=l,iv=u,rv=c,ry(e),a&8192&&(t=e.stateNode,t._visibility=o?t._visibility&-2:t._visibility|1,!o||r===null||s||rv||U||(t=s||U,n=rv,r=U,rv=o||rv,U=t,cy(e,2),rv=n,U=r),!o&&iv||hv(e,o)),a&4&&(t=e.updateQueue)!==null&&(n=t.retryQueue)!==null&&(t.retryQueue=null,Ev(e,n));break;case 19:ey(t,e,n),ry(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Ev(e,t));break;case 30:a&512&&(U||r===null||T1(r,r.return)),a=Sr(),o=lv,s=(n&335544064)===n,c=e.memoizedProps,lv=s&&xc(c.default,c.update)!==`none`,ey(t,e,n),ry(e),s&&r!==null&&N&&(e.flags|=4),lv=o,N=a;break;case 21:break;case 7:a&512&&(U||r===null||T1(r,r.return)),r&&r.stateNode!==null&&(r.stateNode._fragmentFiber=e);default:ey(t,e,n),ry(e)}}function ry(e){var t=e.flags;if(t&2){try{for(var n,r=e.return;r!==null;){if(o0(r)){n=r;break}r=r.return}r=null;for(var a=e.return;a!==null;){if(r0(a)){var o=a.stateNode;r===null?r=[o]:r.push(o)}if(n0(a))break;a=a.return}var s=r;if(n==null)throw Error(i(160));switch(n.tag){case 27:var c=n.stateNode;l0(e,s0(e),c,s);break;case 5:var l=n.stateNode;n.flags&32&&(fi(l,``),n.flags&=-33),l0(e,s0(e),l,s);break;case 3:case 4:var u=n.stateNode.containerInfo;c0(e,s0(e),u,s);break;default:throw Error(i(161))}}catch(t){Y(e,e.return,t)}e.flags&=-3}t&4096&&(e.flags&=-4097)}function iy(e){if(e.subtreeFlags&1024)for(e=e.child;e!==null;){var t=e;iy(t),t.tag===5&&t.flags&1024&&(t=t.stateNode,E5=!0,t.reset(),E5=!1),e=e.sibling}}function ay(e,t){if(t.subtreeFlags&9270)for(t=t.child;t!==null;)oy(t,e),t=t.sibling;else nv(t,!1)}function oy(e,t){var n=e.alternate;if(n===null)x0(e,!1);else switch(e.tag){case 3:if(dv=cv=!1,h0(),ay(t,e),!cv&&!uv){if((e=m0)!==null)for(var r=0;r<e.length;r+=3){n=e[r];var i=e[r+1];xb(n,e[r+2]),(n=n.ownerDocument.documentElement)!==null&&n.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(`+i+`)`})}e=t.containerInfo,(e=e.nodeType===9?e.documentElement:e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===``&&(e.style.viewTransitionName=`none`,e.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(root)`}),e.animate({width:[0,0],height:[0,0]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition`})),dv=!0}m0=null;break;case 5:ay(t,e);break;case 4:r=cv,cv=!1,ay(t,e),cv&&(uv=!0),cv=r;break;case 22:e.memoizedState===null&&(n.memoizedState===null?ay(t,e):x0(e,!1));break;case 30:r=cv,i=h0(),cv=!1,ay(t,e),cv&&(e.flags|=4);var a=e.memoizedProps,o=e.stateNode;t=yc(a,o),o=yc(n.memoizedProps,o);var s=xc(a.default,a.update);s===`none`?t=!1:(a=n.memoizedState,n.memoizedState=null,n=e.child,g0=0,t=tv(e,n,t,o,s,a,!0),g0!==(a===null?0:a.length)&&(e.flags|=32)),e.flags&4&&t?(a4(e,e.memoizedProps.onUpdate),m0=i):i!==null&&(i.push.apply(i,m0),m0=i),cv=e.flags&32?!0:r;break;default:ay(t,e)}}function sy(e,t){if(t.subtreeFlags&8772)for(t=t.child;t!==null;)mv(e,t.alternate,t),t=t.sibling}function cy(e,t){for(e=e.child;e!==null;){var n=e,r=t;switch(n.tag){case 0:case 11:case 14:case 15:x1(4,n,n.return),cy(n,r);break;case 1:T1(n,n.return);var i=n.stateNode;typeof i.componentWillUnmount==`function`&&C1(n,n.return,i),cy(n,r);break;case 27:r&2&&lx(n.stateNode,n.type,n.memoizedProps);case 5:T1(n,n.return),n.tag!==5&&n.tag!==27||t0(n),cy(n,r);break;case 6:t0(n);break;case 26:T1(n,n.return),i=n.stateNode,n.memoizedState!==null||i===null||U||i.parentNode.removeChild(i),cy(n,r);break;case 22:n.memoizedState===null&&cy(n,r);break;case 30:T1(n,n.return),cy(n,r);break;case 7:T1(n,n.return);default:cy(n,r)}e=e.sibling}}function ly(e,t,n){for(n=t.subtreeFlags&8772?n:n&-2,t=t.child;t!==null;){var r=t.alternate,i=e,a=t,o=a.flags,s=!!(n&1);switch(a.tag){case 0:case 11:case 15:ly(i,a,n),b1(4,a);break;case 1:if(ly(i,a,n),r=a,typeof(i=r.stateNode).componentDidMount==`function`)try{i.componentDidMount()}catch(e){Y(r,r.return,e)}if(r=a,(i=r.updateQueue)!==null){var c=r.stateNode;try{var l=i.shared.hiddenCallbacks;if(l!==null)for(i.shared.hiddenCallbacks=null,i=0;i<l.length;i++)Cf(l[i],c)}catch(e){Y(r,r.return,e)}}s&&o&64&&S1(a),w1(a,a.return);break;case 27:n&2&&u0(a);case 5:a.tag!==5&&a.tag!==27||e0(a),ly(i,a,n),s&&r===null&&o&4&&i0(a),w1(a,a.return);break;case 6:e0(a);break;case 26:c=a.stateNode,a.memoizedState!==null||c===null||rv||r5(px(c.ownerDocument),a.type,c),ly(i,a,n),s&&r===null&&o&4&&i0(a),w1(a,a.return);break;case 12:ly(i,a,n);break;case 31:ly(i,a,n),s&&o&4&&Cv(i,a);break;case 13:ly(i,a,n),s&&o&4&&wv(i,a);break;case 22:a.memoizedState===null&&ly(i,a,n),w1(a,a.return);break;case 30:ly(i,a,n),w1(a,a.return);break;case 7:w1(a,a.return);default:ly(i,a,n)}t=t.sibling}}function uy(e,t){var n=null;e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),e=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(e=t.memoizedState.cachePool.pool),e!==n&&(e!=null&&e.refCount++,n!=null&&od(n))}function dy(e,t){e=null,t.alternate!==null&&(e=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==e&&(t.refCount++,e!=null&&od(e))}function fy(e,t,n,r){var i=(n&335544064)===n;if(t.subtreeFlags&(i?10262:10256))for(t=t.child;t!==null;)py(e,t,n,r),t=t.sibling;else i&&ev(t)}function py(e,t,n,r){var i=(n&335544064)===n;i&&t.alternate===null&&t.return!==null&&t.return.alternate!==null&&E0(t);var a=t.flags;switch(t.tag){case 0:case 11:case 15:fy(e,t,n,r),a&2048&&b1(9,t);break;case 1:fy(e,t,n,r);break;case 3:fy(e,t,n,r),i&&dv&&(e=e.containerInfo,(e=e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e).style.viewTransitionName===`root`&&(e.style.viewTransitionName=``),(e=e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===`none`&&(e.style.viewTransitionName=``)),a&2048&&(a=null,t.alternate!==null&&(a=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==a&&(t.refCount++,a!=null&&od(a)));break;case 12:if(a&2048){fy(e,t,n,r),a=t.stateNode;try{var o=t.memoizedProps,s=o.id,c=o.onPostCommit;typeof c==`function`&&c(s,t.alternate===null?`mount`:`update`,a.passiveEffectDuration,-0)}catch(e){Y(t,t.return,e)}}else fy(e,t,n,r);break;case 31:case 13:fy(e,t,n,r);break;case 23:break;case 22:o=t.stateNode,s=t.alternate,t.memoizedState===null?(i&&s!==null&&s.memoizedState!==null&&E0(t),o._visibility&2?fy(e,t,n,r):(o._visibility|=2,my(e,t,n,r,!!(t.subtreeFlags&10256)||!1))):(i&&s!==null&&s.memoizedState===null&&E0(s),o._visibility&2?fy(e,t,n,r):hy(e,t)),a&2048&&uy(s,t);break;case 24:fy(e,t,n,r),a&2048&&dy(t.alternate,t);break;case 30:i&&(a=t.alternate)!==null&&(y0(a.child,!0),y0(t.child,!0)),fy(e,t,n,r);break;default:fy(e,t,n,r)}}function my(e,t,n,r,i){for(i&&=!!(t.subtreeFlags&10256)||!1,t=t.child;t!==null;){var a=e,o=t,s=n,c=r,l=o.flags;switch(o.tag){case 0:case 11:case 15:my(a,o,s,c,i),b1(8,o);break;case 23:break;case 22:var u=o.stateNode;o.memoizedState===null?(u._visibility|=2,my(a,o,s,c,i)):u._visibility&2?my(a,o,s,c,i):hy(a,o),i&&l&2048&&uy(o.alternate,o);break;case 24:my(a,o,s,c,i),i&&l&2048&&dy(o.alternate,o);break;default:my(a,o,s,c,i)}t=t.sibling}}function hy(e,t){if(t.subtreeFlags&10256)for(t=t.child;t!==null;){var n=e,r=t,i=r.flags;switch(r.tag){case 22:hy(n,r),i&2048&&uy(r.alternate,r);break;case 24:hy(n,r),i&2048&&dy(r.alternate,r);break;default:hy(n,r)}t=t.sibling}}var gy=8192;function _y(e,t,n){if(e.subtreeFlags&gy)for(e=e.child;e!==null;)vy(e,t,n),e=e.sibling}function vy(e,t,n){switch(e.tag){case 26:_y(e,t,n),e.flags&gy&&(e.memoizedState===null?(e=e.stateNode,(t&335544128)===t&&c5(n,e)):l5(n,ty,e.memoizedState,e.memoizedProps));break;case 5:_y(e,t,n),e.flags&gy&&(e=e.stateNode,(t&335544128)===t&&c5(n,e));break;case 3:case 4:var r=ty;ty=px(e.stateNode.containerInfo),_y(e,t,n),ty=r;break;case 22:e.memoizedState===null&&((r=e.alternate)!==null&&r.memoizedState!==null?(r=gy,gy=16777216,_y(e,t,n),gy=r):_y(e,t,n));break;case 30:if((e.flags&gy)!==0&&(r=e.memoizedProps.name)!=null&&r!==`auto`){var i=e.stateNode;i.paired=null,f0===null&&(f0=new Map),f0.set(r,i)}_y(e,t,n);break;default:_y(e,t,n)}}function yy(e){var t=e.alternate;if(t!==null&&(e=t.child)!==null){t.child=null;do t=e.sibling,e.sibling=null,e=t;while(e!==null)}}function by(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];sv=r,Cy(r,e)}yy(e)}if(e.subtreeFlags&10256)for(e=e.child;e!==null;)xy(e),e=e.sibling}function xy(e){switch(e.tag){case 0:case 11:case 15:by(e),e.flags&2048&&x1(9,e,e.return);break;case 3:case 12:by(e);break;case 22:var t=e.stateNode;e.memoizedState!==null&&t._visibility&2&&(e.return===null||e.return.tag!==13)?(t._visibility&=-3,Sy(e)):by(e);break;default:by(e)}}function Sy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];sv=r,Cy(r,e)}yy(e)}for(e=e.child;e!==null;){switch((t=e).tag){case 0:case 11:case 15:x1(8,t,t.return),Sy(t);break;case 22:(n=t.stateNode)._visibility&2&&(n._visibility&=-3,Sy(t));break;default:Sy(t)}e=e.sibling}}function Cy(e,t){for(;sv!==null;){var n=sv;switch(n.tag){case 0:case 11:case 15:x1(8,n,t);break;case 23:case 22:if(n.memoizedState!==null&&n.memoizedState.cachePool!==null){var r=n.memoizedState.cachePool.pool;r!=null&&r.refCount++}break;case 24:od(n.memoizedState.cache)}if((r=n.child)!==null)r.return=n,sv=r;else for(n=e;sv!==null;){r=sv;var i=r.sibling,a=r.return;if(vv(r),r===n){sv=null;break}if(i!==null){i.return=a,sv=i;break}sv=a}}}var wy={getCacheForType:function(e){var t=Tu(id),n=t.data.get(e);return n===void 0&&(n=e(),t.data.set(e,n)),n},cacheSignal:function(){return Tu(id).controller.signal}},Ty=typeof WeakMap==`function`?WeakMap:Map,W=0,G=null,K=null,q=0,J=0,Ey=null,e2=!1,t2=!1,n2=!1,r2=0,i2=0,a2=0,o2=0,s2=0,c2=0,l2=0,u2=null,d2=null,f2=!1,p2=0,m2=0,h2=1/0,g2=null,_2=null,v2=0,y2=null,b2=null,x2=0,S2=0,C2=null,w2=null,T2=null,E2=null,e4=null,t4=0,n4=null;function r4(){return W&2&&q!==0?q&-q:k.T===null?Sn():r6()}function i4(){if(c2===0){if(!(q&536870912)||L){var e=sn;!((sn<<=1)&3932160)&&(sn=262144),c2=e}else c2=536870912}return(e=rp.current)!==null&&(e.flags|=32),c2}function a4(e,t){if(t!=null){var n=e.stateNode,r=n.ref;r===null&&(r=n.ref=n8(yc(e.memoizedProps,n))),E2===null&&(E2=[]),E2.push(t.bind(null,r))}}function o4(e,t,n){(e===G&&(J===2||J===9)||e.cancelPendingCommit!==null)&&(p4(e,0),u4(e,q,c2,!1)),gn(e,n),W&2&&e===G||(e===G&&(!(W&2)&&(o2|=n),i2===4&&u4(e,q,c2,!1)),C3(e))}function s4(e,t,n){if(W&6)throw Error(i(327));var r=!n&&!(t&127)&&(t&e.expiredLanes)===0||dn(e,t),a=r?x4(e,t):y4(e,t,!0),o=r;do{if(a===0){t2&&!r&&u4(e,t,0,!1);break}if(n=e.current.alternate,o&&!l4(n))a=y4(e,t,!1),o=!1;else{if(a===2){if(o=t,e.errorRecoveryDisabledLanes&o)var s=0;else s=e.pendingLanes&-536870913,s=s===0?s&536870912?536870912:0:s;if(s!==0){t=s;e:{var c=e;a=u2;var l=c.current.memoizedState.isDehydrated;if(l&&(p4(c,s).flags|=256),(s=y4(c,s,!1))!==2&&s!==6){if(n2&&!l){c.errorRecoveryDisabledLanes|=o,o2|=o,a=4;break e}o=d2,d2=a,o!==null&&(d2===null?d2=o:d2.push.apply(d2,o))}a=s}if(o=!1,a!==2)continue}}if(a===1){p4(e,0),u4(e,t,0,!0);break}e:{switch(r=e,o=a){case 0:case 1:throw Error(i(345));case 4:if((t&4194048)!==t&&(t&62914560)!==t)break;case 6:u4(r,t,c2,!e2);break e;case 2:d2=null;break;case 3:case 5:break;default:throw Error(i(329))}if((t&62914560)===t&&(a=p2+300-_t(),10<a)){if(u4(r,t,c2,!e2),un(r,0,!0)!==0)break e;x2=t,r.timeoutHandle=db(c4.bind(null,r,n,d2,g2,f2,t,c2,o2,l2,e2,o,`Throttled`,-0,0),a);break e}c4(r,n,d2,g2,f2,t,c2,o2,l2,e2,o,null,-0,0)}break}}while(1);C3(e)}function c4(e,t,n,r,i,a,o,s,c,l,u,d,f,p){e.timeoutHandle=-1;var m=t.subtreeFlags,h=(a&335544064)===a;d=null,(h||m&8192||(m&16785408)==16785408)&&(d={stylesheets:null,count:0,imgCount:0,imgBytes:0,suspenseyImages:[],waitingForImages:!0,waitingForViewTransition:!1,unsuspend:bi},f0=null,vy(t,a,d),h&&(m=d,h=e.containerInfo,(h=(h.nodeType===9?h:h.ownerDocument).__reactViewTransition)!=null&&(m.count++,m.waitingForViewTransition=!0,m=p5.bind(m),h.finished.then(m,m))),m=(a&62914560)===a?p2-_t():(a&4194048)===a?m2-_t():0,(m=d5(d,m))!==null)?(x2=a,e.cancelPendingCommit=m(t3.bind(null,e,t,a,n,r,i,o,s,c,l,u,d,null,f,p)),u4(e,a,o,!l)):t3(e,t,a,n,r,i,o,s,c,l,u,d)}function l4(e){for(var t=e;;){var n=t.tag;if((n===0||n===11||n===15)&&t.flags&16384&&(n=t.updateQueue)!==null&&(n=n.stores)!==null)for(var r=0;r<n.length;r++){var i=n[r],a=i.getSnapshot;i=i.value;try{if(!gs(a(),i))return!1}catch{return!1}}if(n=t.child,t.subtreeFlags&16384&&n!==null)n.return=t,t=n;else{if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return!0;t=t.return}t.sibling.return=t.return,t=t.sibling}}return!0}function u4(e,t,n,r){t=fn(e,t),t&=~s2,t&=~o2,e.suspendedLanes|=t,e.pingedLanes&=~t,r&&(e.warmLanes|=t),r=e.expirationTimes;for(var i=t;0<i;){var a=31-nn(i),o=1<<a;r[a]=-1,i&=~o}n!==0&&vn(e,n,t)}function d4(){return W&6?!0:(w3(0,!1),!1)}function f4(){if(K!==null){if(J===0)var e=K.return;else e=K,_u=gu=null,im(e),af=null,of=0,e=K;for(;e!==null;)y1(e.alternate,e),e=e.return;K=null}}function p4(e,t){var n=e.timeoutHandle;return n!==-1&&(e.timeoutHandle=-1,fb(n)),(n=e.cancelPendingCommit)!==null&&(e.cancelPendingCommit=null,n()),x2=0,f4(),G=e,K=n=ll(e.current,null),q=t,J=0,Ey=null,e2=!1,t2=dn(e,t),n2=!1,l2=c2=s2=o2=a2=i2=0,d2=u2=null,f2=!1,r2=fn(e,t),Ec(),n}function m4(e,t){z=null,k.H=pg,t===xd||t===Cd?(t=nf(),J=3):t===Sd?(t=nf(),J=4):J=t===i_?8:typeof t==`object`&&t&&typeof t.then==`function`?6:1,Ey=t,K===null&&(i2=1,Tg(e,_l(t,e.current)))}function h4(){var e=rp.current;return e===null?!0:(q&4194048)===q?ip===null:(q&62914560)===q||q&536870912?e===ip:!1}function g4(){var e=k.H;return k.H=pg,e===null?pg:e}function _4(){var e=k.A;return k.A=wy,e}function v4(){i2=4,e2||(q&4194048)!==q&&rp.current!==null||(t2=!0),!(a2&0x7ffffff)&&!(o2&0x7ffffff)||G===null||u4(G,q,c2,!1)}function y4(e,t,n){var r=W;W|=2;var i=g4(),a=_4();(G!==e||q!==t)&&(g2=null,p4(e,t)),t=!1;var o=i2;e:do try{if(J!==0&&K!==null){var s=K,c=Ey;switch(J){case 8:f4(),o=6;break e;case 3:case 2:case 9:case 6:rp.current===null&&(t=!0);var l=J;if(J=0,Ey=null,T4(e,s,c,l),n&&t2){o=0;break e}break;default:l=J,J=0,Ey=null,T4(e,s,c,l)}}b4(),o=i2;break}catch(t){m4(e,t)}while(1);return t&&e.shellSuspendCounter++,_u=gu=null,W=r,k.H=i,k.A=a,K===null&&(G=null,q=0,Ec()),o}function b4(){for(;K!==null;)C4(K)}function x4(e,t){var n=W;W|=2;var r=g4(),a=_4();G!==e||q!==t?(g2=null,h2=_t()+500,p4(e,t)):t2=dn(e,t);e:do try{if(J!==0&&K!==null){t=K;var o=Ey;t:switch(J){case 1:J=0,Ey=null,T4(e,t,o,1);break;case 2:case 9:if(Td(o)){J=0,Ey=null,w4(t);break}t=function(){J!==2&&J!==9||G!==e||(J=7),C3(e)},o.then(t,t);break e;case 3:J=7;break e;case 4:J=5;break e;case 7:Td(o)?(J=0,Ey=null,w4(t)):(J=0,Ey=null,T4(e,t,o,7));break;case 5:var s=null;switch(K.tag){case 26:s=K.memoizedState;case 5:case 27:var c=K;if(s?o5(s):c.stateNode.complete){J=0,Ey=null;var l=c.sibling;if(l!==null)K=l;else{var u=c.return;u===null?K=null:(K=u,E4(u))}break t}}J=0,Ey=null,T4(e,t,o,5);break;case 6:J=0,Ey=null,T4(e,t,o,6);break;case 8:f4(),i2=6;break e;default:throw Error(i(462))}}S4();break}catch(t){m4(e,t)}while(1);return _u=gu=null,k.H=r,k.A=a,W=n,K===null?(G=null,q=0,Ec(),i2):0}function S4(){for(;K!==null&&!ht();)C4(K)}function C4(e){var t=u1(e.alternate,e,r2);e.memoizedProps=e.pendingProps,t===null?E4(e):K=t}function w4(e){var t=e,n=t.alternate;switch(t.tag){case 15:case 0:t=v_(n,t,t.pendingProps,t.type,void 0,q);break;case 11:t=v_(n,t,t.pendingProps,t.type.render,t.ref,q);break;case 5:im(t);var r=t;r===au&&(L?(R(r),r.tag===5&&r.stateNode!=null&&(I=r.stateNode)):(R(r),L=!0));default:y1(n,t),t=K=ul(t,r2),t=u1(n,t,r2)}e.memoizedProps=e.pendingProps,t===null?E4(e):K=t}function T4(e,t,n,r){_u=gu=null,im(t),af=null,of=0;var i=t.return;try{if(r_(e,i,t,n,q)){i2=1,Tg(e,_l(n,e.current)),K=null;return}}catch(t){if(i!==null)throw K=i,t;i2=1,Tg(e,_l(n,e.current)),K=null;return}t.flags&32768?(L||r===1?e=!0:t2||q&536870912?e=!1:(e2=e=!0,(r===2||r===9||r===3||r===6)&&(r=rp.current)!==null&&r.tag===13&&(r.flags|=16384)),e3(t,e)):E4(t)}function E4(e){var t=e;do{if(t.flags&32768){e3(t,e2);return}e=t.return;var n=_1(t.alternate,t,r2);if(n!==null){K=n;return}if((t=t.sibling)!==null){K=t;return}K=t=e}while(t!==null);i2===0&&(i2=5)}function e3(e,t){do{var n=v1(e.alternate,e);if(n!==null){n.flags&=32767,K=n;return}if((n=e.return)!==null&&(n.flags|=32768,n.subtreeFlags=0,n.deletions=null),!t&&(e=e.sibling)!==null){K=e;return}K=e=n}while(e!==null);i2=6,K=null}function t3(e,t,n,r,a,o,s,c,l,u,d,f){e.cancelPendingCommit=null;do l3();while(v2!==0);if(W&6)throw Error(i(327));if(t!==null){if(t===e.current)throw Error(i(177));e===G&&(K=G=null,q=0),b2=t,y2=e,x2=n,C2=a,w2=r,n3(e,t,n,s,c,l,f)}}function n3(e,t,n,r,i,a,o){var s=t.lanes|t.childLanes;if(S2=s,s|=Tc,_n(e,n,s,r,i,a),E2=null,(n&335544064)===n?(e4=function(e){var t=e.transitionTypes;return e.transitionTypes=null,t}(e),r=10262):(e4=null,r=10256),(t.subtreeFlags&r)!==0||(t.flags&r)!==0?(e.callbackNode=null,e.callbackPriority=0,function(e,t){return pt(e,t)}(xt,function(){return u3(),null})):(e.callbackNode=null,e.callbackPriority=0),d0=!1,r=!!(t.flags&13878),t.subtreeFlags&13878||r){r=k.T,k.T=null,i=A.p,A.p=2,a=W,W|=4;try{fv(e,t,n)}finally{W=a,A.p=i,k.T=r}}v2=1,d0?T2=e8(o,e.containerInfo,e4,a3,o3,i3,s3,u3,r3,null,null):(a3(),o3(),s3())}function r3(e){v2!==0&&(0,y2.onRecoverableError)(e,{componentStack:null})}function i3(){v2===3&&(v2=0,oy(b2,y2),v2=4)}function a3(){if(v2===1){v2=0;var e=y2,t=b2,n=x2,r=!!(t.flags&13878);if(t.subtreeFlags&13878||r){r=k.T,k.T=null;var i=A.p;A.p=2;var a=W;W|=4;try{lv=uv=!1,ny(t,e,n),n=ib;var o=Ss(e.containerInfo),s=n.focusedElem,c=n.selectionRange;if(o!==s&&s&&s.ownerDocument&&xs(s.ownerDocument.documentElement,s)){if(c!==null&&Cs(s)){var l=c.start,u=c.end;if(u===void 0&&(u=l),`selectionStart`in s)s.selectionStart=l,s.selectionEnd=Math.min(u,s.value.length);else{var d=s.ownerDocument||document,f=d&&d.defaultView||window;if(f.getSelection){var p=f.getSelection(),m=s.textContent.length,h=Math.min(c.start,m),g=c.end===void 0?h:Math.min(c.end,m);!p.extend&&h>g&&(o=g,g=h,h=o);var _=bs(s,h),v=bs(s,g);if(_&&v&&(p.rangeCount!==1||p.anchorNode!==_.node||p.anchorOffset!==_.offset||p.focusNode!==v.node||p.focusOffset!==v.offset)){var y=d.createRange();y.setStart(_.node,_.offset),p.removeAllRanges(),h>g?(p.addRange(y),p.extend(v.node,v.offset)):(y.setEnd(v.node,v.offset),p.addRange(y))}}}}for(d=[],p=s;p=p.parentNode;)p.nodeType===1&&d.push({element:p,left:p.scrollLeft,top:p.scrollTop});for(typeof s.focus==`function`&&s.focus(),s=0;s<d.length;s++){var b=d[s];b.element.scrollLeft=b.left,b.element.scrollTop=b.top}}E5=!!rb,ib=rb=null}finally{W=a,A.p=i,k.T=r}}e.current=t,v2=2}}function o3(){if(v2===2){v2=0;var e=y2,t=b2,n=!!(t.flags&8772);if(t.subtreeFlags&8772||n){n=k.T,k.T=null;var r=A.p;A.p=2;var i=W;W|=4;try{mv(e,t.alternate,t)}finally{W=i,A.p=r,k.T=n}}v2=3}}function s3(){if(v2===4||v2===3){v2=0;var e=T2;T2=null,gt();var t=y2,n=b2,r=x2,i=w2,a=(r&335544064)===r?10262:10256;if((n.subtreeFlags&a)!==0||(n.flags&a)!==0?v2=5:(v2=0,b2=y2=null,c3(t,t.pendingLanes)),(a=t.pendingLanes)===0&&(_2=null),M(r),n=n.stateNode,en&&typeof en.onCommitFiberRoot==`function`)try{en.onCommitFiberRoot(Et,n,void 0,(n.current.flags&128)==128)}catch{}if(i!==null){n=k.T,a=A.p,A.p=2,k.T=null;try{for(var o=t.onRecoverableError,s=0;s<i.length;s++){var c=i[s];o(c.value,{componentStack:c.stack})}}finally{k.T=n,A.p=a}}if(i=E2,o=e4,e4=null,i!==null&&(E2=null,o===null&&(o=[]),e!==null))for(c=0;c<i.length;c++)(n=(0,i[c])(o))!==void 0&&e.finished.finally(n);x2&3&&l3(),C3(t),a=t.pendingLanes,r&261930&&a&42?t===n4?t4++:(t4=0,n4=t):(t4=0,n4=null),w3(0,!1)}}function c3(e,t){(e.pooledCacheLanes&=t)===0&&(t=e.pooledCache)!=null&&(e.pooledCache=null,od(t))}function l3(){return T2!==null&&(T2.skipTransition(),T2=null),a3(),o3(),s3(),u3()}function u3(){if(v2!==5)return!1;var e=y2,t=S2;S2=0;var n=M(x2),r=k.T,a=A.p;try{A.p=32>n?32:n,k.T=null,n=C2,C2=null;var o=y2,s=x2;if(v2=0,b2=y2=null,x2=0,W&6)throw Error(i(331));var c=W;if(W|=4,xy(o.current),py(o,o.current,s,n),W=c,w3(0,!1),en&&typeof en.onPostCommitFiberRoot==`function`)try{en.onPostCommitFiberRoot(Et,o)}catch{}return!0}finally{A.p=a,k.T=r,c3(e,t)}}function d3(e,t,n){t=_l(n,t),t=e_(e.stateNode,t,2),(e=_f(e,t,2))!==null&&(gn(e,2),C3(e))}function Y(e,t,n){if(e.tag===3)d3(e,e,n);else for(;t!==null;){if(t.tag===3){d3(t,e,n);break}if(t.tag===1){var r=t.stateNode;if(typeof t.type.getDerivedStateFromError==`function`||typeof r.componentDidCatch==`function`&&(_2===null||!_2.has(r))){e=_l(n,e),n=t_(2),(r=_f(t,n,2))!==null&&(n_(n,r,t,e),gn(r,2),C3(r));break}}t=t.return}}function f3(e,t,n){var r=e.pingCache;if(r===null){r=e.pingCache=new Ty;var i=new Set;r.set(t,i)}else(i=r.get(t))===void 0&&(i=new Set,r.set(t,i));i.has(n)||(n2=!0,i.add(n),e=p3.bind(null,e,t,n),t.then(e,e))}function p3(e,t,n){var r=e.pingCache;r!==null&&r.delete(t),e.pingedLanes|=e.suspendedLanes&n,e.warmLanes&=~n,G===e&&(q&n)===n&&(i2===4||i2===3&&(q&62914560)===q&&300>_t()-p2?W&2?s2|=n:p4(e,0):s2|=n,l2===q&&(l2=0)),C3(e)}function m3(e,t){t===0&&(t=mn()),(e=nl(e,t))!==null&&(gn(e,t),C3(e))}function h3(e){var t=e.memoizedState,n=0;t!==null&&(n=t.retryLane),m3(e,n)}function g3(e,t){var n=0;switch(e.tag){case 31:case 13:var r=e.stateNode,a=e.memoizedState;a!==null&&(n=a.retryLane);break;case 19:r=e.stateNode;break;case 22:r=e.stateNode._retryCache;break;default:throw Error(i(314))}r!==null&&r.delete(t),m3(e,n)}var _3=null,v3=null,y3=!1,b3=!1,x3=!1,S3=0;function C3(e){e!==v3&&e.next===null&&(v3===null?_3=v3=e:v3=v3.next=e),b3=!0,y3||(y3=!0,hb(function(){W&6?pt(yt,T3):E3()}))}function w3(e,t){if(!x3&&b3){x3=!0;do for(var n=!1,r=_3;r!==null;){if(!t){if(e!==0){var i=r.pendingLanes;if(i===0)var a=0;else{var o=r.suspendedLanes,s=r.pingedLanes;a=(1<<31-nn(42|e)+1)-1,a&=i&~(o&~s),a=a&0xc000095?a&0xc000095|1:a?a|2:0}a!==0&&(n=!0,n6(r,a))}else a=q,!((a=un(r,r===G?a:0,r.cancelPendingCommit!==null||r.timeoutHandle!==-1))&3)||dn(r,a)||(n=!0,n6(r,a))}r=r.next}while(n);x3=!1}}function T3(){E3()}function E3(){b3=y3=!1;var e=0;S3!==0&&function(){var e=window.event;return e&&e.type===`popstate`?e!==ub&&(ub=e,!0):(ub=null,!1)}()&&(e=S3);for(var t=_t(),n=null,r=_3;r!==null;){var i=r.next,a=e6(r,t);a===0?(r.next=null,n===null?_3=i:n.next=i,i===null&&(v3=n)):(n=r,(e!==0||a&3)&&(b3=!0)),r=i}v2!==0&&v2!==5||w3(e,!1),S3!==0&&(S3=0)}function e6(e,t){for(var n=e.suspendedLanes,r=e.pingedLanes,i=e.expirationTimes,a=e.pendingLanes&-62914561;0<a;){var o=31-nn(a),s=1<<o,c=i[o];c===-1?((s&n)===0||(s&r)!==0)&&(i[o]=pn(s,t)):c<=t&&(e.expiredLanes|=s),a&=~s}if(t=G,n=q,n=un(e,e===t?n:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1),r=e.callbackNode,n===0||e===t&&(J===2||J===9)||e.cancelPendingCommit!==null)return r!==null&&r!==null&&mt(r),e.callbackNode=null,e.callbackPriority=0;if(!(n&3)||dn(e,n)){if((t=n&-n)===e.callbackPriority)return t;switch(r!==null&&mt(r),M(n)){case 2:case 8:n=bt;break;case 32:n=xt;break;case 268435456:n=Ct;break;default:n=xt}return r=t6.bind(null,e),n=pt(n,r),e.callbackPriority=t,e.callbackNode=n,t}return r!==null&&r!==null&&mt(r),e.callbackPriority=2,e.callbackNode=null,2}function t6(e,t){if(v2!==0&&v2!==5)return e.callbackNode=null,e.callbackPriority=0,null;var n=e.callbackNode;if(l3()&&e.callbackNode!==n)return null;var r=q;return(r=un(e,e===G?r:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1))===0?null:(s4(e,r,t),e6(e,_t()),e.callbackNode!=null&&e.callbackNode===n?t6.bind(null,e):null)}function n6(e,t){if(l3())return null;s4(e,t,!0)}function r6(){if(S3===0){var e=dd;e===0&&(e=on,!((on<<=1)&261888)&&(on=256)),S3=e}return S3}function i6(e){return e==null||typeof e==`symbol`||typeof e==`boolean`?null:typeof e==`function`?e:yi(e)}function a6(e,t,n,r,i){if(t===`submit`&&n&&n.stateNode===i){var a=i6((i[En]||null).action),o=r.submitter;o&&(t=(t=o[En]||null)?i6(t.formAction):o.getAttribute(`formAction`))!==null&&(a=t,o=null);var s=new ma(`action`,`action`,null,r,i);e.push({event:s,listeners:[{instance:null,listener:function(){if(r.defaultPrevented){if(S3!==0){var e=new FormData(i,o);Eh(n,{pending:!0,data:e,method:i.method,action:a},null,e)}}else typeof a==`function`&&(s.preventDefault(),e=new FormData(i,o),Eh(n,{pending:!0,data:e,method:i.method,action:a},a,e))},currentTarget:i}]})}}for(var o6=0;o6<gc.length;o6++){var s6=gc[o6];_c(s6.toLowerCase(),`on`+(s6[0].toUpperCase()+s6.slice(1)))}_c(cc,`onAnimationEnd`),_c(lc,`onAnimationIteration`),_c(uc,`onAnimationStart`),_c(`dblclick`,`onDoubleClick`),_c(`focusin`,`onFocus`),_c(`focusout`,`onBlur`),_c(dc,`onTransitionRun`),_c(fc,`onTransitionStart`),_c(pc,`onTransitionCancel`),_c(mc,`onTransitionEnd`),_r(`onMouseEnter`,[`mouseout`,`mouseover`]),_r(`onMouseLeave`,[`mouseout`,`mouseover`]),_r(`onPointerEnter`,[`pointerout`,`pointerover`]),_r(`onPointerLeave`,[`pointerout`,`pointerover`]),gr(`onChange`,`change click focusin focusout input keydown keyup selectionchange`.split(` `)),gr(`onSelect`,`focusout contextmenu dragend focusin keydown keyup mousedown mouseup selectionchange`.split(` `)),gr(`onBeforeInput`,[`compositionend`,`keypress`,`textInput`,`paste`]),gr(`onCompositionEnd`,`compositionend focusout keydown keypress keyup mousedown`.split(` `)),gr(`onCompositionStart`,`compositionstart focusout keydown keypress keyup mousedown`.split(` `)),gr(`onCompositionUpdate`,`compositionupdate focusout keydown keypress keyup mousedown`.split(` `));var c6=`abort canplay canplaythrough durationchange emptied encrypted ended error loadeddata loadedmetadata loadstart pause play playing progress ratechange resize seeked seeking stalled suspend timeupdate volumechange waiting`.split(` `),l6=new Set(`beforetoggle cancel close invalid load scroll scrollend toggle`.split(` `).concat(c6));function u6(e,t){t=!!(t&4);for(var n=0;n<e.length;n++){var r=e[n],i=r.event;r=r.listeners;e:{var a=void 0;if(t)for(var o=r.length-1;0<=o;o--){var s=r[o],c=s.instance,l=s.currentTarget;if(s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){Sc(e)}i.currentTarget=null,a=c}else for(o=0;o<r.length;o++){if(s=r[o],c=s.instance,l=s.currentTarget,s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){Sc(e)}i.currentTarget=null,a=c}}}}function X(e,t){var n=t[tr];n===void 0&&(n=t[tr]=new Set);var r=e+`__bubble`;n.has(r)||(m6(t,e,2,!1),n.add(r))}function d6(e,t,n){var r=0;t&&(r|=4),m6(n,e,r,t)}var f6=`_reactListening`+Math.random().toString(36).slice(2);function p6(e){if(!e[f6]){e[f6]=!0,mr.forEach(function(t){t!==`selectionchange`&&(l6.has(t)||d6(t,!1,e),d6(t,!0,e))});var t=e.nodeType===9?e:e.ownerDocument;t===null||t[f6]||(t[f6]=!0,d6(`selectionchange`,!1,t))}}function m6(e,t,n,r){switch(o7(t)){case 2:var i=e7;break;case 8:i=t7;break;default:i=n7}n=i.bind(null,t,n,e),i=void 0,!ra||t!==`touchstart`&&t!==`touchmove`&&t!==`wheel`||(i=!0),r?i===void 0?e.addEventListener(t,n,!0):e.addEventListener(t,n,{capture:!0,passive:i}):i===void 0?e.addEventListener(t,n,!1):e.addEventListener(t,n,{passive:i})}function h6(e,t,n,r,i){var o=r;if(!(t&1)&&!(t&2)&&r!==null)e:for(;;){if(r===null)return;var s=r.tag;if(s===3||s===4){var c=r.stateNode.containerInfo;if(c===i)break;if(s===4)for(s=r.return;s!==null;){var l=s.tag;if((l===3||l===4)&&s.stateNode.containerInfo===i)return;s=s.return}for(;c!==null;){if((s=cr(c))===null)return;if((l=s.tag)===5||l===6||l===26||l===27){r=o=s;continue e}c=c.parentNode}}r=r.return}ea(function(){var r=o,i=Si(n),s=[];e:{var c=hc.get(e);if(c!==void 0){var l=ma,u=e;switch(e){case`keypress`:if(la(n)===0)break e;case`keydown`:case`keyup`:l=so;break;case`focusin`:u=`focus`,l=Ca;break;case`focusout`:u=`blur`,l=Ca;break;case`beforeblur`:case`afterblur`:l=Ca;break;case`click`:if(n.button===2)break e;case`auxclick`:case`dblclick`:case`mousedown`:case`mousemove`:case`mouseup`:case`mouseout`:case`mouseover`:case`contextmenu`:l=xa;break;case`drag`:case`dragend`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`dragstart`:case`drop`:l=Sa;break;case`touchcancel`:case`touchend`:case`touchmove`:case`touchstart`:l=uo;break;case cc:case lc:case uc:l=wa;break;case mc:l=fo;break;case`scroll`:case`scrollend`:l=ga;break;case`wheel`:l=P;break;case`copy`:case`cut`:case`paste`:l=Ea;break;case`gotpointercapture`:case`lostpointercapture`:case`pointercancel`:case`pointerdown`:case`pointermove`:case`pointerout`:case`pointerover`:case`pointerup`:l=co;break;case`submit`:l=lo;break;case`toggle`:case`beforetoggle`:l=po}var d=!!(t&4),f=!d&&(e===`scroll`||e===`scrollend`),p=d?c===null?null:c+`Capture`:c;d=[];for(var m=r,h;m!==null;){var g=m;if(h=g.stateNode,(g=g.tag)!==5&&g!==26&&g!==27||h===null||p===null||(g=ta(m,p))!=null&&d.push(g6(m,g,h)),f)break;m=m.return}0<d.length&&(c=new l(c,u,null,n,i),s.push({event:c,listeners:d}))}}if(!(t&7)){e:{if(l=e===`mouseover`||e===`pointerover`,c=e===`mouseout`||e===`pointerout`,l&&n!==xi&&(u=n.relatedTarget||n.fromElement)&&(cr(u)||u[er]))break e;(c||l)&&(u=i.window===i?i:(l=i.ownerDocument)?l.defaultView||l.parentWindow:window,c?(l=n.relatedTarget||n.toElement,c=r,(l=l?cr(l):null)!==null&&(f=a(l),d=l.tag,l!==f||d!==5&&d!==27&&d!==6)&&(l=null)):(c=null,l=r),c!==l&&(d=xa,g=`onMouseLeave`,p=`onMouseEnter`,m=`mouse`,(e===`pointerout`||e===`pointerover`)&&(d=co,g=`onPointerLeave`,p=`onPointerEnter`,m=`pointer`),f=c==null?u:ur(c),h=l==null?u:ur(l),u=new d(g,m+`leave`,c,n,i),u.target=f,u.relatedTarget=h,g=null,cr(i)===r&&(d=new d(p,m+`enter`,l,n,i),d.target=h,d.relatedTarget=f,g=d),f=g,d=c&&l?C(c,l,v6):null,c!==null&&y6(s,u,c,d,!1),l!==null&&f!==null&&y6(s,f,l,d,!0)))}e:{if(c=r?ur(r):window,(l=c.nodeName&&c.nodeName.toLowerCase())===`select`||l===`input`&&c.type===`file`)var _=as;else if(es(c)){if(os)_=hs;else{_=ps;var v=fs}}else!(l=c.nodeName)||l.toLowerCase()!==`input`||c.type!==`checkbox`&&c.type!==`radio`?r&&gi(r.elementType)&&(_=as):_=ms;if(_&&=_(e,r)){ts(s,_,n,i);break e}v&&v(e,c,r)}switch(v=r?ur(r):window,e){case`focusin`:(es(v)||v.contentEditable===`true`)&&(Ts=v,Es=r,ec=null);break;case`focusout`:ec=Es=Ts=null;break;case`mousedown`:tc=!0;break;case`contextmenu`:case`mouseup`:case`dragend`:tc=!1,nc(s,n,i);break;case`selectionchange`:if(ws)break;case`keydown`:case`keyup`:nc(s,n,i)}var y;if(ho)e:{switch(e){case`compositionstart`:var b=`onCompositionStart`;break e;case`compositionend`:b=`onCompositionEnd`;break e;case`compositionupdate`:b=`onCompositionUpdate`;break e}b=void 0}else Co?xo(e,n)&&(b=`onCompositionEnd`):e===`keydown`&&n.keyCode===229&&(b=`onCompositionStart`);b&&(vo&&n.locale!==`ko`&&(Co||b!==`onCompositionStart`?b===`onCompositionEnd`&&Co&&(y=ca()):(aa=i,oa=`value`in aa?aa.value:aa.textContent,Co=!0)),v=_6(r,b),0<v.length&&(b=new to(b,e,null,n,i),s.push({event:b,listeners:v}),(y||(y=So(n))!==null)&&(b.data=y))),(y=_o?wo(e,n):To(e,n))&&(b=_6(r,`onBeforeInput`),0<b.length&&(v=new to(`onBeforeInput`,`beforeinput`,null,n,i),s.push({event:v,listeners:b}),v.data=y)),a6(s,e,r,n,i)}u6(s,t)})}function g6(e,t,n){return{instance:e,listener:t,currentTarget:n}}function _6(e,t){for(var n=t+`Capture`,r=[];e!==null;){var i=e,a=i.stateNode;if((i=i.tag)!==5&&i!==26&&i!==27||a===null||((i=ta(e,n))!=null&&r.unshift(g6(e,i,a)),(i=ta(e,t))!=null&&r.push(g6(e,i,a))),e.tag===3)return r;e=e.return}return[]}function v6(e){if(e===null)return null;do e=e.return;while(e&&e.tag!==5&&e.tag!==27);return e||null}function y6(e,t,n,r,i){for(var a=t._reactName,o=[];n!==null&&n!==r;){var s=n,c=s.alternate,l=s.stateNode;if(s=s.tag,c!==null&&c===r)break;s!==5&&s!==26&&s!==27||l===null||(c=l,i?(l=ta(n,a))!=null&&o.unshift(g6(n,l,c)):i||(l=ta(n,a))!=null&&o.push(g6(n,l,c))),n=n.return}o.length!==0&&e.push({event:t,listeners:o})}var b6=/\r\n?/g,x6=/\u0000|\uFFFD/g;function S6(e){return(typeof e==`string`?e:``+e).replace(b6,`
`).replace(x6,``)}function C6(e,t){return t=S6(t),S6(e)===t}function Z(e,t,n,r,a,o){switch(n){case`children`:if(typeof r==`string`)t===`body`||t===`textarea`&&r===``||fi(e,r);else if(typeof r==`number`||typeof r==`bigint`)t!==`body`&&fi(e,``+r);else return;break;case`className`:wr(e,`class`,r);break;case`tabIndex`:wr(e,`tabindex`,r);break;case`dir`:case`role`:case`viewBox`:case`width`:case`height`:wr(e,n,r);break;case`style`:hi(e,r,o);return;case`data`:if(t!==`object`){wr(e,`data`,r);break}case`src`:case`href`:if(r===``&&(t!==`a`||n!==`href`)||r==null||typeof r==`function`||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=yi(r),e.setAttribute(n,r);break;case`action`:case`formAction`:if(typeof r==`function`){e.setAttribute(n,`javascript:throw new Error('A React form was unexpectedly submitted. If you called form.submit() manually, consider using form.requestSubmit() instead. If you\\'re trying to use event.stopPropagation() in a submit event handler, consider also calling event.preventDefault().')`);break}if(typeof o==`function`&&(n===`formAction`?(t!==`input`&&Z(e,t,`name`,a.name,a,null),Z(e,t,`formEncType`,a.formEncType,a,null),Z(e,t,`formMethod`,a.formMethod,a,null),Z(e,t,`formTarget`,a.formTarget,a,null)):(Z(e,t,`encType`,a.encType,a,null),Z(e,t,`method`,a.method,a,null),Z(e,t,`target`,a.target,a,null))),r==null||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=yi(r),e.setAttribute(n,r);break;case`onClick`:r!=null&&(e.onclick=bi);return;case`onScroll`:r!=null&&X(`scroll`,e);return;case`onScrollEnd`:r!=null&&X(`scrollend`,e);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`multiple`:e.multiple=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`muted`:e.muted=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`defaultValue`:case`defaultChecked`:case`innerHTML`:case`ref`:case`autoFocus`:break;case`xlinkHref`:if(r==null||typeof r==`function`||typeof r==`boolean`||typeof r==`symbol`){e.removeAttribute(`xlink:href`);break}n=yi(r),e.setAttributeNS(`http://www.w3.org/1999/xlink`,`xlink:href`,n);break;case`contentEditable`:case`spellCheck`:case`draggable`:case`value`:case`autoReverse`:case`externalResourcesRequired`:case`focusable`:case`preserveAlpha`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`inert`:case`allowFullScreen`:case`async`:case`autoPlay`:case`controls`:case`credentialless`:case`default`:case`defer`:case`disabled`:case`disablePictureInPicture`:case`disableRemotePlayback`:case`formNoValidate`:case`hidden`:case`loop`:case`noModule`:case`noValidate`:case`open`:case`playsInline`:case`readOnly`:case`required`:case`reversed`:case`scoped`:case`seamless`:case`itemScope`:r&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,``):e.removeAttribute(n);break;case`capture`:case`download`:!0===r?e.setAttribute(n,``):!1!==r&&r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`cols`:case`rows`:case`size`:case`span`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`&&!isNaN(r)&&1<=r?e.setAttribute(n,r):e.removeAttribute(n);break;case`rowSpan`:case`start`:r==null||typeof r==`function`||typeof r==`symbol`||isNaN(r)?e.removeAttribute(n):e.setAttribute(n,r);break;case`popover`:X(`beforetoggle`,e),X(`toggle`,e),Cr(e,`popover`,r);break;case`xlinkActuate`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:actuate`,r);break;case`xlinkArcrole`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:arcrole`,r);break;case`xlinkRole`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:role`,r);break;case`xlinkShow`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:show`,r);break;case`xlinkTitle`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:title`,r);break;case`xlinkType`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:type`,r);break;case`xmlBase`:Tr(e,`http://www.w3.org/XML/1998/namespace`,`xml:base`,r);break;case`xmlLang`:Tr(e,`http://www.w3.org/XML/1998/namespace`,`xml:lang`,r);break;case`xmlSpace`:Tr(e,`http://www.w3.org/XML/1998/namespace`,`xml:space`,r);break;case`is`:Cr(e,`is`,r);break;case`innerText`:case`textContent`:return;default:if(!(2<n.length)||n[0]!==`o`&&n[0]!==`O`||n[1]!==`n`&&n[1]!==`N`)n=_i.get(n)||n,Cr(e,n,r);else return}N=!0}function w6(e,t,n,r,a,o){switch(n){case`style`:hi(e,r,o);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`children`:if(typeof r==`string`)fi(e,r);else if(typeof r==`number`||typeof r==`bigint`)fi(e,``+r);else return;break;case`onScroll`:r!=null&&X(`scroll`,e);return;case`onScrollEnd`:r!=null&&X(`scrollend`,e);return;case`onClick`:r!=null&&(e.onclick=bi);return;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`innerHTML`:case`ref`:case`innerText`:case`textContent`:return;default:if(!hr.hasOwnProperty(n))e:{if(n[0]===`o`&&n[1]===`n`&&(a=n.endsWith(`Capture`),o=n.slice(2,a?n.length-7:void 0),t=e[En]||null,typeof(t=t==null?null:t[n])==`function`&&e.removeEventListener(o,t,a),typeof r==`function`)){typeof t!=`function`&&t!==null&&(n in e?e[n]=null:e.hasAttribute(n)&&e.removeAttribute(n)),e.addEventListener(o,r,a);break e}N=!0,n in e?e[n]=r:!0===r?e.setAttribute(n,``):Cr(e,n,r)}return}N=!0}function T6(e,t,n){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`img`:X(`error`,e),X(`load`,e);var r=!1,a=!1,o;for(o in n)if(n.hasOwnProperty(o)){var s=n[o];if(s!=null)switch(o){case`src`:r=!0;break;case`srcSet`:a=!0;break;case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:Z(e,t,o,s,n,null)}}a&&Z(e,t,`srcSet`,n.srcSet,n,null),r&&Z(e,t,`src`,n.src,n,null);return;case`input`:X(`invalid`,e);var c=o=s=a=null,l=null,u=null;for(r in n)if(n.hasOwnProperty(r)){var d=n[r];if(d!=null)switch(r){case`name`:a=d;break;case`type`:s=d;break;case`checked`:l=d;break;case`defaultChecked`:u=d;break;case`value`:o=d;break;case`defaultValue`:c=d;break;case`children`:case`dangerouslySetInnerHTML`:if(d!=null)throw Error(i(137,t));break;default:Z(e,t,r,d,n,null)}}si(e,o,c,l,u,s,a,!1);return;case`select`:for(a in X(`invalid`,e),r=s=o=null,n)if(n.hasOwnProperty(a)&&(c=n[a])!=null)switch(a){case`value`:o=c;break;case`defaultValue`:s=c;break;case`multiple`:r=c;default:Z(e,t,a,c,n,null)}t=o,n=s,e.multiple=!!r,t==null?n!=null&&li(e,!!r,n,!0):li(e,!!r,t,!1);return;case`textarea`:for(s in X(`invalid`,e),o=a=r=null,n)if(n.hasOwnProperty(s)&&(c=n[s])!=null)switch(s){case`value`:r=c;break;case`defaultValue`:a=c;break;case`children`:o=c;break;case`dangerouslySetInnerHTML`:if(c!=null)throw Error(i(91));break;default:Z(e,t,s,c,n,null)}di(e,r,a,o);return;case`option`:for(l in n)n.hasOwnProperty(l)&&(r=n[l])!=null&&(l===`selected`?e.selected=r&&typeof r!=`function`&&typeof r!=`symbol`:Z(e,t,l,r,n,null));return;case`dialog`:X(`beforetoggle`,e),X(`toggle`,e),X(`cancel`,e),X(`close`,e);break;case`iframe`:case`object`:X(`load`,e);break;case`video`:case`audio`:for(r=0;r<c6.length;r++)X(c6[r],e);break;case`image`:X(`error`,e),X(`load`,e);break;case`details`:X(`toggle`,e);break;case`embed`:case`source`:case`link`:X(`error`,e),X(`load`,e);case`area`:case`base`:case`br`:case`col`:case`hr`:case`keygen`:case`meta`:case`param`:case`track`:case`wbr`:case`menuitem`:for(u in n)if(n.hasOwnProperty(u)&&(r=n[u])!=null)switch(u){case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:Z(e,t,u,r,n,null)}return;default:if(gi(t)){for(d in n)n.hasOwnProperty(d)&&(r=n[d])!==void 0&&w6(e,t,d,r,n,void 0);return}}for(c in n)n.hasOwnProperty(c)&&(r=n[c])!=null&&Z(e,t,c,r,n,null)}var E6={};function eb(e,t,n,r){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`input`:var a=null,o=null,s=null,c=null,l=null,u=null,d=null;for(m in n){var f=n[m];if(n.hasOwnProperty(m)&&f!=null)switch(m){case`checked`:case`value`:break;case`defaultValue`:l=f;default:r.hasOwnProperty(m)||Z(e,t,m,null,r,f)}}for(var p in r){var m=r[p];if(f=n[p],r.hasOwnProperty(p)&&(m!=null||f!=null))switch(p){case`type`:m!==f&&(N=!0),o=m;break;case`name`:m!==f&&(N=!0),a=m;break;case`checked`:m!==f&&(N=!0),u=m;break;case`defaultChecked`:m!==f&&(N=!0),d=m;break;case`value`:m!==f&&(N=!0),s=m;break;case`defaultValue`:m!==f&&(N=!0),c=m;break;case`children`:case`dangerouslySetInnerHTML`:if(m!=null)throw Error(i(137,t));break;default:m!==f&&Z(e,t,p,m,r,f)}}oi(e,s,c,l,u,d,o,a);return;case`select`:for(o in m=s=c=p=null,n)if(l=n[o],n.hasOwnProperty(o)&&l!=null)switch(o){case`value`:break;case`multiple`:m=l;default:r.hasOwnProperty(o)||Z(e,t,o,null,r,l)}for(a in r)if(o=r[a],l=n[a],r.hasOwnProperty(a)&&(o!=null||l!=null))switch(a){case`value`:o!==l&&(N=!0),p=o;break;case`defaultValue`:o!==l&&(N=!0),c=o;break;case`multiple`:o!==l&&(N=!0),s=o;default:o!==l&&Z(e,t,a,o,r,l)}t=c,n=s,r=m,p==null?!!r!=!!n&&(t==null?li(e,!!n,n?[]:``,!1):li(e,!!n,t,!0)):li(e,!!n,p,!1);return;case`textarea`:for(c in m=p=null,n)if(a=n[c],n.hasOwnProperty(c)&&a!=null&&!r.hasOwnProperty(c))switch(c){case`value`:case`children`:break;default:Z(e,t,c,null,r,a)}for(s in r)if(a=r[s],o=n[s],r.hasOwnProperty(s)&&(a!=null||o!=null))switch(s){case`value`:a!==o&&(N=!0),p=a;break;case`defaultValue`:a!==o&&(N=!0),m=a;break;case`children`:break;case`dangerouslySetInnerHTML`:if(a!=null)throw Error(i(91));break;default:a!==o&&Z(e,t,s,a,r,o)}ui(e,p,m);return;case`option`:for(var h in n)p=n[h],n.hasOwnProperty(h)&&p!=null&&!r.hasOwnProperty(h)&&(h===`selected`?e.selected=!1:Z(e,t,h,null,r,p));for(l in r)p=r[l],m=n[l],r.hasOwnProperty(l)&&p!==m&&(p!=null||m!=null)&&(l===`selected`?(p!==m&&(N=!0),e.selected=p&&typeof p!=`function`&&typeof p!=`symbol`):Z(e,t,l,p,r,m));return;case`img`:case`link`:case`area`:case`base`:case`br`:case`col`:case`embed`:case`hr`:case`keygen`:case`meta`:case`param`:case`source`:case`track`:case`wbr`:case`menuitem`:for(var g in n)p=n[g],n.hasOwnProperty(g)&&p!=null&&!r.hasOwnProperty(g)&&Z(e,t,g,null,r,p);for(u in r)if(p=r[u],m=n[u],r.hasOwnProperty(u)&&p!==m&&(p!=null||m!=null))switch(u){case`children`:case`dangerouslySetInnerHTML`:if(p!=null)throw Error(i(137,t));break;default:Z(e,t,u,p,r,m)}return;default:if(gi(t)){for(var _ in n)p=n[_],n.hasOwnProperty(_)&&p!==void 0&&!r.hasOwnProperty(_)&&w6(e,t,_,void 0,r,p);for(d in r)p=r[d],m=n[d],!r.hasOwnProperty(d)||p===m||p===void 0&&m===void 0||w6(e,t,d,p,r,m);return}}for(var v in n)p=n[v],n.hasOwnProperty(v)&&p!=null&&!r.hasOwnProperty(v)&&Z(e,t,v,null,r,p);for(f in r)p=r[f],m=n[f],!r.hasOwnProperty(f)||p===m||p==null&&m==null||Z(e,t,f,p,r,m)}function tb(e){switch(e){case`css`:case`script`:case`font`:case`img`:case`image`:case`input`:case`link`:return!0;default:return!1}}function nb(){if(typeof performance.getEntriesByType==`function`){for(var e=0,t=0,n=performance.getEntriesByType(`resource`),r=0;r<n.length;r++){var i=n[r],a=i.transferSize,o=i.initiatorType,s=i.duration;if(a&&s&&tb(o)){for(o=0,s=i.responseEnd,r+=1;r<n.length;r++){var c=n[r],l=c.startTime;if(l>s)break;var u=c.transferSize,d=c.initiatorType;u&&tb(d)&&(c=c.responseEnd,o+=u*(c<s?1:(s-l)/(c-l)))}if(--r,t+=8*(a+o)/(i.duration/1e3),e++,10<e)break}}if(0<e)return t/e/1e6}return navigator.connection&&typeof(e=navigator.connection.downlink)==`number`?e:5}var rb=null,ib=null;function ab(e){return e.nodeType===9?e:e.ownerDocument}function ob(e){switch(e){case`http://www.w3.org/2000/svg`:return 1;case`http://www.w3.org/1998/Math/MathML`:return 2;default:return 0}}function sb(e,t){if(e===0)switch(t){case`svg`:return 1;case`math`:return 2;default:return 0}return e===1&&t===`foreignObject`?0:e}function cb(e,t,n,r){return n=ab(n).createElement(e),n[Tn]=r,n[En]=t,T6(n,e,t),fr(n),n}function lb(e,t){return e===`textarea`||e===`noscript`||typeof t.children==`string`||typeof t.children==`number`||typeof t.children==`bigint`||typeof t.dangerouslySetInnerHTML==`object`&&t.dangerouslySetInnerHTML!==null&&t.dangerouslySetInnerHTML.__html!=null}var ub=null,db=typeof setTimeout==`function`?setTimeout:void 0,fb=typeof clearTimeout==`function`?clearTimeout:void 0,pb=typeof Promise==`function`?Promise:void 0,mb=typeof requestAnimationFrame==`function`?requestAnimationFrame:db,hb=typeof queueMicrotask==`function`?queueMicrotask:pb===void 0?db:function(e){return pb.resolve(null).then(e).catch(gb)};function gb(e){setTimeout(function(){throw e})}function _b(e){return e===`head`}function vb(e,t){var n=t,r=0;do{var i=n.nextSibling;if(e.removeChild(n),i&&i.nodeType===8){if((n=i.data)===`/$`||n===`/&`){if(r===0){e.removeChild(i),$(t);return}r--}else if(n===`$`||n===`$?`||n===`$~`||n===`$!`||n===`&`)r++;else if(n===`html`)ux(e.ownerDocument.documentElement);else if(n===`head`){n=e.ownerDocument.head,ux(n);for(var a=n.firstChild;a;){var o=a.nextSibling,s=a.nodeName;a[ar]||s===`SCRIPT`||s===`STYLE`||s===`LINK`&&a.rel.toLowerCase()===`stylesheet`||n.removeChild(a),a=o}}else n===`body`&&ux(e.ownerDocument.body)}n=i}while(n);$(t)}function yb(e,t){var n=e;e=0;do{var r=n.nextSibling;if(n.nodeType===1?t?(n._stashedDisplay=n.style.display,n.style.display=`none`):(n.style.display=n._stashedDisplay||``,n.getAttribute(`style`)===``&&n.removeAttribute(`style`)):n.nodeType===3&&(t?(n._stashedText=n.nodeValue,n.nodeValue=``):n.nodeValue=n._stashedText||``),r&&r.nodeType===8){if((n=r.data)===`/$`){if(e===0)break;e--}else n!==`$`&&n!==`$?`&&n!==`$~`&&n!==`$!`||e++}n=r}while(n)}function bb(e,t,n){if(t=CSS.escape(t)===t?t:`r-`+btoa(t).replace(/=/g,``),e.style.viewTransitionName=t,n!=null&&(e.style.viewTransitionClass=n),(n=getComputedStyle(e)).display===`inline`){if((t=e.getClientRects()).length===1)var r=1;else for(var i=r=0;i<t.length;i++){var a=t[i];0<a.width&&0<a.height&&r++}r===1&&(e=e.style,e.display=t.length===1?`inline-block`:`block`,e.marginTop=`-`+n.paddingTop,e.marginBottom=`-`+n.paddingBottom)}}function xb(e,t){e=e.style,t=t.style;var n=t==null?null:t.hasOwnProperty(`viewTransitionName`)?t.viewTransitionName:t.hasOwnProperty(`view-transition-name`)?t[`view-transition-name`]:null;e.viewTransitionName=n==null||typeof n==`boolean`?``:(``+n).trim(),n=t==null?null:t.hasOwnProperty(`viewTransitionClass`)?t.viewTransitionClass:t.hasOwnProperty(`view-transition-class`)?t[`view-transition-class`]:null,e.viewTransitionClass=n==null||typeof n==`boolean`?``:(``+n).trim(),e.display===`inline-block`&&(t==null?e.display=e.margin=``:(n=t.display,e.display=n==null||typeof n==`boolean`?``:n,(n=t.margin)==null?(n=t.hasOwnProperty(`marginTop`)?t.marginTop:t[`margin-top`],e.marginTop=n==null||typeof n==`boolean`?``:n,t=t.hasOwnProperty(`marginBottom`)?t.marginBottom:t[`margin-bottom`],e.marginBottom=t==null||typeof t==`boolean`?``:t):e.margin=n))}function Sb(e,t,n){return n=n.ownerDocument.defaultView,{rect:e,abs:t.position===`absolute`||t.position===`fixed`,clip:t.clipPath!==`none`||t.overflow!==`visible`||t.filter!==`none`||t.mask!==`none`||t.mask!==`none`||t.borderRadius!==`0px`,view:0<=e.bottom&&0<=e.right&&e.top<=n.innerHeight&&e.left<=n.innerWidth}}function Cb(e){return Sb(e.getBoundingClientRect(),getComputedStyle(e),e)}function wb(e){var t=e.getBoundingClientRect();t=new DOMRect(t.x+2e4,t.y+2e4,t.width,t.height);var n=getComputedStyle(e);return Sb(t,n,e)}function Tb(e){return e.documentElement.clientHeight}function Eb(e){this.addEventListener(`load`,e),this.addEventListener(`error`,e)}function e8(e,t,n,r,i,a,o,s,c){var l=t.nodeType===9?t:t.ownerDocument;try{var u=l.startViewTransition({update:function(){var t=l.defaultView,n=t.navigation&&t.navigation.transition,o=l.fonts.status;r();var s=[];if(o===`loaded`&&(Tb(l),l.fonts.status===`loading`&&s.push(l.fonts.ready)),o=s.length,e!==null)for(var c=e.suspenseyImages,u=0,d=0;d<c.length;d++){var f=c[d];if(!f.complete){var p=f.getBoundingClientRect();if(0<p.bottom&&0<p.right&&p.top<t.innerHeight&&p.left<t.innerWidth){if((u+=s5(f))>u5){s.length=o;break}f=new Promise(Eb.bind(f)),s.push(f)}}}if(0<s.length)return t=Promise.race([Promise.all(s),new Promise(function(e){return setTimeout(e,500)})]).then(i,i),(n?Promise.allSettled([n.finished,t]):t).then(a,a);if(i(),n)return n.finished.then(a,a);a()},types:n});l.__reactViewTransition=u;var d=[];return u.ready.then(function(){for(var e=l.documentElement.getAnimations({subtree:!0}),t=0;t<e.length;t++){var n=e[t],r=n.effect,i=r.pseudoElement;if(i!=null&&i.startsWith(`::view-transition`)){d.push(n),n=r.getKeyframes();for(var a=i=void 0,s=!0,c=0;c<n.length;c++){var u=n[c],f=u.width;if(i===void 0)i=f;else if(i!==f){s=!1;break}if(f=u.height,a===void 0)a=f;else if(a!==f){s=!1;break}delete u.width,delete u.height,u.transform===`none`&&delete u.transform}s&&i!==void 0&&a!==void 0&&(r.setKeyframes(n),(s=getComputedStyle(r.target,r.pseudoElement)).width!==i||s.height!==a)&&(s=n[0],s.width=i,s.height=a,s=n[n.length-1],s.width=i,s.height=a,r.setKeyframes(n))}}o()},function(e){l.__reactViewTransition===u&&(l.__reactViewTransition=null);try{if(typeof e==`object`&&e)switch(e.name){case`InvalidStateError`:(e.message===`View transition was skipped because document visibility state is hidden.`||e.message===`Skipping view transition because document visibility state has become hidden.`||e.message===`Skipping view transition because viewport size changed.`||e.message===`Transition was aborted because of invalid state`)&&(e=null)}e!==null&&c(e)}finally{r(),i(),o()}}),u.finished.finally(function(){for(var e=0;e<d.length;e++)d[e].cancel();l.__reactViewTransition===u&&(l.__reactViewTransition=null),s()}),u}catch{return r(),i(),o(),null}}function t8(e,t){this._scope=document.documentElement,this._selector=`::view-transition-`+e+`(`+t+`)`}t8.prototype.animate=function(e,t){return t=typeof t==`number`?{duration:t}:w({},t),t.pseudoElement=this._selector,this._scope.animate(e,t)},t8.prototype.getAnimations=function(){for(var e=this._scope,t=this._selector,n=e.getAnimations({subtree:!0}),r=[],i=0;i<n.length;i++){var a=n[i].effect;a!==null&&a.target===e&&a.pseudoElement===t&&r.push(n[i])}return r},t8.prototype.getComputedStyle=function(){return getComputedStyle(this._scope,this._selector)};function n8(e){return{name:e,group:new t8(`group`,e),imagePair:new t8(`image-pair`,e),old:new t8(`old`,e),new:new t8(`new`,e)}}function r8(e){this._fragmentFiber=e,this._observers=this._eventListeners=null}r8.prototype.addEventListener=function(e,t,n){var r=null,i=null;if(!(n!=null&&typeof n!=`boolean`&&(r=n.signal||null)!==null&&r.aborted)){this._eventListeners===null&&(this._eventListeners=[]);var a=this._eventListeners;if(c8(a,e,t,n)===-1){var o=this,s=t;n!=null&&typeof n!=`boolean`&&!0===n.once&&(s=function(r){o.removeEventListener(e,t,n),typeof t==`function`?t.call(this,r):t.handleEvent(r)}),r!==null&&(i=o.removeEventListener.bind(o,e,t,n),r.addEventListener(`abort`,i,{once:!0}),i=r.removeEventListener.bind(r,`abort`,i)),r=o8(n),a.push({type:e,listener:t,optionsOrUseCapture:n,attachedListener:s,cleanup:i}),f(this._fragmentFiber.child,!1,i8,e,s,r)}this._eventListeners=a}};function i8(e,t,n,r){return _(e).addEventListener(t,n,r),!1}r8.prototype.removeEventListener=function(e,t,n){var r=this._eventListeners;if(r!==null&&(t=c8(r,e,t,n))!==-1){var i=r[t];n=i.attachedListener;var a=i.cleanup;i=o8(i.optionsOrUseCapture),f(this._fragmentFiber.child,!1,a8,e,n,i),r.splice(t,1),a!==null&&a()}};function a8(e,t,n,r){return _(e).removeEventListener(t,n,r),!1}function o8(e){return e!=null&&typeof e!=`boolean`&&(!0===e.once||e.signal instanceof AbortSignal)?{capture:e.capture,passive:e.passive}:e}function s8(e){return e==null?`c=0`:typeof e==`boolean`?`c=`+(e?`1`:`0`):`c=`+(e.capture?`1`:`0`)}function c8(e,t,n,r){if(e.length===0)return-1;r=s8(r);for(var i=0;i<e.length;i++){var a=e[i];if(a.type===t&&a.listener===n&&s8(a.optionsOrUseCapture)===r)return i}return-1}r8.prototype.dispatchEvent=function(e){var t=p(this._fragmentFiber);if(t===null)return!0;t=_(t);var n=this._eventListeners;if(n!==null&&0<n.length||!e.bubbles){var r=t.nodeType===9?t.createComment(``):document.createTextNode(``);if(n)for(var i=0;i<n.length;i++){var a=n[i];r.addEventListener(a.type,a.attachedListener,o8(a.optionsOrUseCapture))}if(t.appendChild(r),e=r.dispatchEvent(e),n)for(i=0;i<n.length;i++)a=n[i],r.removeEventListener(a.type,a.attachedListener,o8(a.optionsOrUseCapture));return t.removeChild(r),e}return t.dispatchEvent(e)},r8.prototype.focus=function(e){f(this._fragmentFiber.child,!0,l8,e,void 0,void 0)};function l8(e,t){return e.tag!==6&&(e=_(e),sx(e,t))}r8.prototype.focusLast=function(e){var t=[];f(this._fragmentFiber.child,!0,u8,t,void 0,void 0);for(var n=t.length-1;0<=n&&!l8(t[n],e);n--);};function u8(e,t){return t.push(e),!1}r8.prototype.blur=function(){var e=p(this._fragmentFiber);e!==null&&(e=_(e),(e=ab(e).activeElement)!==null&&f(this._fragmentFiber.child,!1,d8,e,void 0,void 0))};function d8(e,t){return e.tag===6?!1:(e=_(e))===t||e.contains(t)?(t.blur(),!0):!1}r8.prototype.observeUsing=function(e){this._observers===null&&(this._observers=new Set),this._observers.add(e),f(this._fragmentFiber.child,!1,f8,e,void 0,void 0)};function f8(e,t){return e.tag===6||(e=_(e),t.observe(e)),!1}r8.prototype.unobserveUsing=function(e){var t=this._observers;if(t!==null&&t.has(e)){t.delete(e),f(this._fragmentFiber.child,!1,p8,e,void 0,void 0);for(var n=t=0;n<Q.length;n++){var r=Q[n];r.fragmentInstance===this&&r.observer===e?e.unobserve(r.instance):Q[t++]=r}Q.length=t}};function p8(e,t){return e.tag===6||(e=_(e),t.unobserve(e)),!1}var Q=[],m8=!1;function h8(e,t,n){Q.push({fragmentInstance:e,observer:t,instance:n}),m8||(m8=!0,function(e){mb(function(){mb(function(t){return e(t)})})}(function(){m8=!1;var e=Q;Q=[];for(var t=0;t<e.length;t++){var n=e[t];n.observer.unobserve(n.instance)}}))}r8.prototype.getClientRects=function(){var e=[];return f(this._fragmentFiber.child,!1,g8,e,void 0,void 0),e};function g8(e,t){if(e.tag===6){e=e.stateNode;var n=e.ownerDocument.createRange();n.selectNodeContents(e),t.push.apply(t,n.getClientRects())}else e=_(e),t.push.apply(t,e.getClientRects());return!1}r8.prototype.getRootNode=function(e){var t=p(this._fragmentFiber);return t===null?this:_(t).getRootNode(e)},r8.prototype.compareDocumentPosition=function(e){var t=p(this._fragmentFiber);if(t===null)return Node.DOCUMENT_POSITION_DISCONNECTED;var n=[];f(this._fragmentFiber.child,!1,u8,n,void 0,void 0);var r=_(t);if(n.length===0){if(n=r,m(this._fragmentFiber)){e:{for(t=this._fragmentFiber.return;t!==null;){if(t.tag===4){t=t.stateNode.containerInfo;break e}if(t.tag===3||t.tag===5||t.tag===27)break;t=t.return}t=null}t!=null&&(n=t)}t=this._fragmentFiber;var i=r=n.compareDocumentPosition(e);return n===e?i=Node.DOCUMENT_POSITION_CONTAINS:r&Node.DOCUMENT_POSITION_CONTAINED_BY&&((n=h(t)[1])===null?i=Node.DOCUMENT_POSITION_PRECEDING:(e=_(n).compareDocumentPosition(e),i=e===0||e&Node.DOCUMENT_POSITION_FOLLOWING?Node.DOCUMENT_POSITION_FOLLOWING:Node.DOCUMENT_POSITION_PRECEDING)),i|=Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC}t=_(n[0]),i=_(n[n.length-1]);var a=m(this._fragmentFiber)?t.parentElement:r;if(a==null)return Node.DOCUMENT_POSITION_DISCONNECTED;r=a.compareDocumentPosition(t)&Node.DOCUMENT_POSITION_CONTAINED_BY,a=a.compareDocumentPosition(i)&Node.DOCUMENT_POSITION_CONTAINED_BY;var o=t.compareDocumentPosition(e),s=i.compareDocumentPosition(e),c=o&Node.DOCUMENT_POSITION_CONTAINED_BY||s&Node.DOCUMENT_POSITION_CONTAINED_BY;return s=r&&a&&o&Node.DOCUMENT_POSITION_FOLLOWING&&s&Node.DOCUMENT_POSITION_PRECEDING,(t=r&&t===e||a&&i===e||c||s?Node.DOCUMENT_POSITION_CONTAINED_BY:!r&&t===e||!a&&i===e?Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC:o)&Node.DOCUMENT_POSITION_DISCONNECTED||t&Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC||_8(t,this._fragmentFiber,n[0],n[n.length-1],e)?t:Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC};function _8(e,t,n,r,i){var a=cr(i);if(e&Node.DOCUMENT_POSITION_CONTAINED_BY){if(n=!!a)e:{for(;a!==null;){if(a.tag===7&&(a===t||a.alternate===t)){n=!0;break e}a=a.return}n=!1}return n}if(e&Node.DOCUMENT_POSITION_CONTAINS){if(a===null)return a=i.ownerDocument,i===a||i===a.documentElement||i===a.body;e:{for(a=t,t=p(t);a!==null;){if(!(a.tag!==5&&a.tag!==3&&a.tag!==27||a!==t&&a.alternate!==t)){a=!0;break e}a=a.return}a=!1}return a}return e&Node.DOCUMENT_POSITION_PRECEDING?((t=!!a)&&!(t=a===n)&&((t=C(n,a,S))===null?t=!1:(f(t,!0,b,a,n),a=v,v=null,t=a!==null)),t):e&Node.DOCUMENT_POSITION_FOLLOWING?((t=!!a)&&!(t=a===r)&&((t=C(r,a,S))===null?t=!1:(f(t,!0,x,a,r),a=v,y=v=null,t=a!==null)),t):!1}function v8(e,t){var n=e.ownerDocument.createRange();n.selectNodeContents(e),e=n.getBoundingClientRect(),window.scrollTo(window.scrollX+e.left,t?window.scrollY+e.top:window.scrollY+e.bottom-window.innerHeight)}r8.prototype.scrollIntoView=function(e){if(typeof e==`object`)throw Error(i(566));var t=[];f(this._fragmentFiber.child,!1,u8,t,void 0,void 0);var n=!1!==e;if(t.length===0){var r=h(this._fragmentFiber);if((r=n?r[1]||r[0]||p(this._fragmentFiber):r[0]||r[1])===null)return;if(r.tag===6){e=_(r),v8(e,n);return}if((r=_(r)).nodeType!==9){if(r.nodeType===11){(n=`host`in r?r.host:null)!==null&&n.scrollIntoView(e);return}r.scrollIntoView(e)}}for(r=n?t.length-1:0;r!==(n?-1:t.length);){var a=t[r];a.tag===6?(a=_(a),v8(a,n)):_(a).scrollIntoView(e),r+=n?-1:1}};function y8(e,t){return e=_(e),b8(e,t),!1}function b8(e,t){e.reactFragments??=new Set,e.reactFragments.add(t)}function x8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.addEventListener(i.type,i.attachedListener,o8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){for(var r=0,i=0;i<Q.length;i++){var a=Q[i];(a.fragmentInstance!==t||a.observer!==n||a.instance!==e)&&(Q[r++]=a)}Q.length=r,n.observe(e)}),b8(e,t))}function S8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.removeEventListener(i.type,i.attachedListener,o8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){typeof n.rootMargin==`string`?h8(t,n,e):n.unobserve(e)}),e.reactFragments!=null&&e.reactFragments.delete(t))}function C8(e){var t=e.firstChild;for(t&&t.nodeType===10&&(t=t.nextSibling);t;){var n=t;switch(t=t.nextSibling,n.nodeName){case`HTML`:case`HEAD`:case`BODY`:C8(n),sr(n);continue;case`SCRIPT`:case`STYLE`:continue;case`LINK`:if(n.rel.toLowerCase()===`stylesheet`)continue}e.removeChild(n)}}function w8(e,t,n,r){for(;e.nodeType===1;){var i=n;if(e.nodeName.toLowerCase()!==t.toLowerCase()){if(!r&&(e.nodeName!==`INPUT`||e.type!==`hidden`))break}else if(!r){if(t===`input`&&e.type===`hidden`){var a=i.name==null?null:``+i.name;if(i.type===`hidden`&&e.getAttribute(`name`)===a)return e}else return e}else if(!e[ar])switch(t){case`meta`:if(!e.hasAttribute(`itemprop`))break;return e;case`link`:if((a=e.getAttribute(`rel`))===`stylesheet`&&e.hasAttribute(`data-precedence`)||a!==i.rel||e.getAttribute(`href`)!==(i.href==null||i.href===``?null:i.href)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin)||e.getAttribute(`title`)!==(i.title==null?null:i.title))break;return e;case`style`:if(e.hasAttribute(`data-precedence`))break;return e;case`script`:if(((a=e.getAttribute(`src`))!==(i.src==null?null:i.src)||e.getAttribute(`type`)!==(i.type==null?null:i.type)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin))&&a&&e.hasAttribute(`async`)&&!e.hasAttribute(`itemprop`))break;return e;default:return e}if((e=rx(e.nextSibling))===null)break}return null}function T8(e,t,n){if(t===``)return null;for(;e.nodeType!==3;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!n||(e=rx(e.nextSibling))===null)return null;return e}function E8(e,t){for(;e.nodeType!==8;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!t||(e=rx(e.nextSibling))===null)return null;return e}function ex(e){return e.data===`$?`||e.data===`$~`}function tx(e){return e.data===`$!`||e.data===`$?`&&e.ownerDocument.readyState!==`loading`}function nx(e,t){var n=e.ownerDocument;if(e.data===`$~`)e._reactRetry=t;else if(e.data!==`$?`||n.readyState!==`loading`)t();else{var r=function(){t(),n.removeEventListener(`DOMContentLoaded`,r)};n.addEventListener(`DOMContentLoaded`,r),e._reactRetry=r}}function rx(e){for(;e!=null;e=e.nextSibling){var t=e.nodeType;if(t===1||t===3)break;if(t===8){if((t=e.data)===`$`||t===`$!`||t===`$?`||t===`$~`||t===`&`||t===`F!`||t===`F`)break;if(t===`/$`||t===`/&`)return null}}return e}var ix=null;function ax(e){e=e.nextSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`/$`||n===`/&`){if(t===0)return rx(e.nextSibling);t--}else n!==`$`&&n!==`$!`&&n!==`$?`&&n!==`$~`&&n!==`&`||t++}e=e.nextSibling}return null}function ox(e){e=e.previousSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`$`||n===`$!`||n===`$?`||n===`$~`||n===`&`){if(t===0)return e;t--}else n!==`/$`&&n!==`/&`||t++}e=e.previousSibling}return null}function sx(e,t){function n(){r=!0}if(e.ownerDocument.activeElement===e)return!0;var r=!1;try{e.ownerDocument.addEventListener(`focus`,n,!0),(e.focus||HTMLElement.prototype.focus).call(e,t)}finally{e.ownerDocument.removeEventListener(`focus`,n,!0)}return r}function cx(e,t,n){switch(t=ab(n),e){case`html`:if(!(e=t.documentElement))throw Error(i(452));return e;case`head`:if(!(e=t.head))throw Error(i(453));return e;case`body`:if(!(e=t.body))throw Error(i(454));return e;default:throw Error(i(451))}}function lx(e,t,n){for(var r in n){var i=n[r];n.hasOwnProperty(r)&&i!=null&&Z(e,t,r,null,E6,i)}n.dangerouslySetInnerHTML!=null&&(e.textContent=``),e.onclick===bi&&(e.onclick=null),sr(e)}function ux(e){for(var t=e.attributes;t.length;)e.removeAttributeNode(t[0]);sr(e)}var dx=new Map,fx=new Set;function px(e){if(typeof e.getRootNode==`function`){var t=e.getRootNode();if(t.nodeType===9||t.nodeType===11)return t}return e.nodeType===9?e:e.ownerDocument}var mx=A.d;A.d={f:function(){var e=mx.f(),t=d4();return e||t},r:function(e){var t=lr(e);t!==null&&t.tag===5&&t.type===`form`?tg(t):mx.r(e)},D:function(e){mx.D(e),gx(`dns-prefetch`,e,null)},C:function(e,t){mx.C(e,t),gx(`preconnect`,e,t)},L:function(e,t,n){mx.L(e,t,n);var r=hx;if(r&&e&&t){var i=`link[rel="preload"][as="`+ai(t)+`"]`;t===`image`&&n&&n.imageSrcSet?(i+=`[imagesrcset="`+ai(n.imageSrcSet)+`"]`,typeof n.imageSizes==`string`&&(i+=`[imagesizes="`+ai(n.imageSizes)+`"]`)):i+=`[href="`+ai(e)+`"]`;var a=i;switch(t){case`style`:a=vx(e);break;case`script`:a=Sx(e)}if(!(dx.has(a)||(e=w({rel:`preload`,href:t===`image`&&n&&n.imageSrcSet?void 0:e,as:t},n),dx.set(a,e),r.querySelector(i)!==null||t===`style`&&r.querySelector(yx(a))||t===`script`&&r.querySelector(Cx(a))))){var o=r.createElement(`link`);T6(o,`link`,e),t===`style`&&(o[or]=!0,o.onload=o.onerror=function(){pr(o)}),fr(o),r.head.appendChild(o)}}},m:function(e,t){mx.m(e,t);var n=hx;if(n&&e){var r=t&&typeof t.as==`string`?t.as:`script`,i=`link[rel="modulepreload"][as="`+ai(r)+`"][href="`+ai(e)+`"]`,a=i;switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:a=Sx(e)}if(!dx.has(a)&&(e=w({rel:`modulepreload`,href:e},t),dx.set(a,e),n.querySelector(i)===null)){switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:if(n.querySelector(Cx(a)))return}r=n.createElement(`link`),T6(r,`link`,e),fr(r),n.head.appendChild(r)}}},X:function(e,t){mx.X(e,t);var n=hx;if(n&&e){var r=dr(n).hoistableScripts,i=Sx(e),a=r.get(i);a||((a=n.querySelector(Cx(i)))||(e=w({src:e,async:!0},t),(t=dx.get(i))&&e5(e,t),a=n.createElement(`script`),fr(a),T6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}},S:function(e,t,n){mx.S(e,t,n);var r=hx;if(r&&e){var i=dr(r).hoistableStyles,a=vx(e);t||=`default`;var o=i.get(a);if(!o){var s={loading:0,preload:null};if(o=r.querySelector(yx(a)))s.loading=5;else{e=w({rel:`stylesheet`,href:e,"data-precedence":t},n),(n=dx.get(a))&&Ex(e,n);var c=o=r.createElement(`link`);fr(c),T6(c,`link`,e),c._p=new Promise(function(e,t){c.onload=e,c.onerror=t}),c.addEventListener(`load`,function(){s.loading|=1}),c.addEventListener(`error`,function(){s.loading|=2}),s.loading|=4,Tx(o,t,r)}o={type:`stylesheet`,instance:o,count:1,state:s},i.set(a,o)}}},M:function(e,t){mx.M(e,t);var n=hx;if(n&&e){var r=dr(n).hoistableScripts,i=Sx(e),a=r.get(i);a||((a=n.querySelector(Cx(i)))||(e=w({src:e,async:!0,type:`module`},t),(t=dx.get(i))&&e5(e,t),a=n.createElement(`script`),fr(a),T6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}}};var hx=typeof document>`u`?null:document;function gx(e,t,n){var r=hx;if(r&&typeof t==`string`&&t){var i=ai(t);i=`link[rel="`+e+`"][href="`+i+`"]`,typeof n==`string`&&(i+=`[crossorigin="`+n+`"]`),fx.has(i)||(fx.add(i),e={rel:e,crossOrigin:n,href:t},r.querySelector(i)===null&&(t=r.createElement(`link`),T6(t,`link`,e),fr(t),r.head.appendChild(t)))}}function _x(e,t,n,r){var a=(a=Ee.current)?px(a):null;if(!a)throw Error(i(446));switch(e){case`meta`:case`title`:return null;case`style`:return typeof n.precedence==`string`&&typeof n.href==`string`?(n=vx(n.href),t=dr(a).hoistableStyles,(r=t.get(n))||(r={type:`style`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};case`link`:if(n.rel===`stylesheet`&&typeof n.href==`string`&&typeof n.precedence==`string`){e=vx(n.href);var o=dr(a).hoistableStyles,s=o.get(e);if(s||(a=a.ownerDocument||a,s={type:`stylesheet`,instance:null,count:0,state:{loading:0,preload:null}},o.set(e,s),(o=a.querySelector(yx(e)))?o._p||(s.instance=o,s.state.loading=5):((o=dx.get(e))||(o={rel:`preload`,as:`style`,href:n.href,crossOrigin:n.crossOrigin,integrity:n.integrity,media:n.media,hrefLang:n.hrefLang,referrerPolicy:n.referrerPolicy},dx.set(e,o)),xx(a,e,o,s.state))),t&&r===null)throw Error(i(528,``));return s}if(t&&r!==null)throw Error(i(529,``));return null;case`script`:return t=n.async,typeof(n=n.src)==`string`&&t&&typeof t!=`function`&&typeof t!=`symbol`?(n=Sx(n),t=dr(a).hoistableScripts,(r=t.get(n))||(r={type:`script`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};default:throw Error(i(444,e))}}function vx(e){return`href="`+ai(e)+`"`}function yx(e){return`link[rel="stylesheet"][`+e+`]`}function bx(e){return w({},e,{"data-precedence":e.precedence,precedence:null})}function xx(e,t,n,r){if(t=e.querySelector(`link[rel="preload"][as="style"][`+t+`]`)){if(!0!==t[or]){r.loading=1;return}}else t=e.createElement(`link`),t[or]=!0,t.onload=t.onerror=pr.bind(null,t),T6(t,`link`,n),fr(t),e.head.appendChild(t);r.preload=t,t.addEventListener(`load`,function(){return r.loading|=1}),t.addEventListener(`error`,function(){return r.loading|=2})}function Sx(e){return`[src="`+ai(e)+`"]`}function Cx(e){return`script[async]`+e}function wx(e,t,n){if(t.count++,t.instance===null)switch(t.type){case`style`:var r=e.querySelector(`style[data-href~="`+ai(n.href)+`"]`);if(r)return t.instance=r,fr(r),r;var a=w({},n,{"data-href":n.href,"data-precedence":n.precedence,href:null,precedence:null});return r=(e.ownerDocument||e).createElement(`style`),fr(r),T6(r,`style`,a),Tx(r,n.precedence,e),t.instance=r;case`stylesheet`:a=vx(n.href);var o=e.querySelector(yx(a));if(o)return t.state.loading|=4,t.instance=o,fr(o),o;r=bx(n),(a=dx.get(a))&&Ex(r,a),o=(e.ownerDocument||e).createElement(`link`),fr(o);var s=o;return s._p=new Promise(function(e,t){s.onload=e,s.onerror=t}),T6(o,`link`,r),t.state.loading|=4,Tx(o,n.precedence,e),t.instance=o;case`script`:return o=Sx(n.src),(a=e.querySelector(Cx(o)))?(t.instance=a,fr(a),a):(r=n,(a=dx.get(o))&&(r=w({},n),e5(r,a)),e=e.ownerDocument||e,a=e.createElement(`script`),fr(a),T6(a,`link`,r),e.head.appendChild(a),t.instance=a);case`void`:return null;default:throw Error(i(443,t.type))}else t.type===`stylesheet`&&!(t.state.loading&4)&&(r=t.instance,t.state.loading|=4,Tx(r,n.precedence,e));return t.instance}function Tx(e,t,n){for(var r=n.querySelectorAll(`link[rel="stylesheet"][data-precedence],style[data-precedence]`),i=r.length?r[r.length-1]:null,a=i,o=0;o<r.length;o++){var s=r[o];if(s.dataset.precedence===t)a=s;else if(a!==i)break}a?a.parentNode.insertBefore(e,a.nextSibling):(t=n.nodeType===9?n.head:n).insertBefore(e,t.firstChild)}function Ex(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.title??=t.title}function e5(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.integrity??=t.integrity}var t5=null;function n5(e,t,n){if(t5===null){var r=new Map,i=t5=new Map;i.set(n,r)}else i=t5,(r=i.get(n))||(r=new Map,i.set(n,r));if(r.has(e))return r;for(r.set(e,null),n=n.getElementsByTagName(e),i=0;i<n.length;i++){var a=n[i];if(!(a[ar]||a[Tn]||e===`link`&&a.getAttribute(`rel`)===`stylesheet`)&&a.namespaceURI!==`http://www.w3.org/2000/svg`){var o=a.getAttribute(t)||``;o=e+o;var s=r.get(o);s?s.push(a):r.set(o,[a])}}return r}function r5(e,t,n){(e=e.ownerDocument||e).head.insertBefore(n,t===`title`?e.querySelector(`head > title`):null)}function i5(e,t,n){if(n===1||t.itemProp!=null)return!1;switch(e){case`meta`:case`title`:return!0;case`style`:if(typeof t.precedence!=`string`||typeof t.href!=`string`||t.href===``)break;return!0;case`link`:if(typeof t.rel!=`string`||typeof t.href!=`string`||t.href===``||t.onLoad||t.onError)break;return t.rel!==`stylesheet`||(e=t.disabled,typeof t.precedence==`string`&&e==null);case`script`:if(t.async&&typeof t.async!=`function`&&typeof t.async!=`symbol`&&!t.onLoad&&!t.onError&&t.src&&typeof t.src==`string`)return!0}return!1}function a5(e,t){return e===`img`&&t.src!=null&&t.src!==``&&t.onLoad==null&&t.loading!==`lazy`}function o5(e){return!(e.type===`stylesheet`&&!(e.state.loading&3))}function s5(e){return(e.width||100)*(e.height||100)*(typeof devicePixelRatio==`number`?devicePixelRatio:1)*.25}function c5(e,t){typeof t.decode==`function`&&(e.imgCount++,t.complete||(e.imgBytes+=s5(t),e.suspenseyImages.push(t)),e=m5.bind(e),t.decode().then(e,e))}function l5(e,t,n,r){if(n.type===`stylesheet`&&(typeof r.media!=`string`||!1!==matchMedia(r.media).matches)&&!(n.state.loading&4)){if(n.instance===null){var i=vx(r.href),a=t.querySelector(yx(i));if(a){typeof(t=a._p)==`object`&&t&&typeof t.then==`function`&&(e.count++,e=p5.bind(e),t.then(e,e)),n.state.loading|=4,n.instance=a,fr(a);return}a=t.ownerDocument||t,r=bx(r),(i=dx.get(i))&&Ex(r,i),a=a.createElement(`link`),fr(a);var o=a;o._p=new Promise(function(e,t){o.onload=e,o.onerror=t}),T6(a,`link`,r),n.instance=a}e.stylesheets===null&&(e.stylesheets=new Map),e.stylesheets.set(n,t),(t=n.state.preload)&&!(n.state.loading&3)&&(e.count++,n=p5.bind(e),t.addEventListener(`load`,n),t.addEventListener(`error`,n))}}var u5=0;function d5(e,t){return e.stylesheets&&e.count===0&&g5(e,e.stylesheets),0<e.count||0<e.imgCount?function(n){var r=setTimeout(function(){if(e.stylesheets&&g5(e,e.stylesheets),e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}},6e4+t);0<e.imgBytes&&u5===0&&(u5=62500*nb());var i=setTimeout(function(){if(e.waitingForImages=!1,e.count===0&&(e.stylesheets&&g5(e,e.stylesheets),e.unsuspend)){var t=e.unsuspend;e.unsuspend=null,t()}},(e.imgBytes>u5?50:800)+t);return e.unsuspend=n,function(){e.unsuspend=null,clearTimeout(r),clearTimeout(i)}}:null}function f5(e){if(e.count===0&&(e.imgCount===0||!e.waitingForImages)){if(e.stylesheets)g5(e,e.stylesheets);else if(e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}}}function p5(){this.count--,f5(this)}function m5(){this.imgCount--,f5(this)}var h5=null;function g5(e,t){e.stylesheets=null,e.unsuspend!==null&&(e.count++,h5=new Map,t.forEach(_5,e),h5=null,p5.call(e))}function _5(e,t){if(!(t.state.loading&4)){var n=h5.get(e);if(n)var r=n.get(null);else{n=new Map,h5.set(e,n);for(var i=e.querySelectorAll(`link[data-precedence],style[data-precedence]`),a=0;a<i.length;a++){var o=i[a];(o.nodeName===`LINK`||o.getAttribute(`media`)!==`not all`)&&(n.set(o.dataset.precedence,o),r=o)}r&&n.set(null,r)}i=t.instance,o=i.getAttribute(`data-precedence`),(a=n.get(o)||r)===r&&n.set(null,i),n.set(o,i),this.count++,r=p5.bind(this),i.addEventListener(`load`,r),i.addEventListener(`error`,r),a?a.parentNode.insertBefore(i,a.nextSibling):(e=e.nodeType===9?e.head:e).insertBefore(i,e.firstChild),t.state.loading|=4}}var v5={$$typeof:ie,Provider:null,Consumer:null,_currentValue:ye,_currentValue2:ye,_threadCount:0};function y5(e,t,n,r,i,a,o,s,c){this.tag=1,this.containerInfo=e,this.pingCache=this.current=this.pendingChildren=null,this.timeoutHandle=-1,this.callbackNode=this.next=this.pendingContext=this.context=this.cancelPendingCommit=null,this.callbackPriority=0,this.expirationTimes=hn(-1),this.entangledLanes=this.shellSuspendCounter=this.errorRecoveryDisabledLanes=this.expiredLanes=this.warmLanes=this.pingedLanes=this.suspendedLanes=this.pendingLanes=0,this.entanglements=hn(0),this.hiddenUpdates=hn(null),this.identifierPrefix=r,this.onUncaughtError=i,this.onCaughtError=a,this.onRecoverableError=o,this.pooledCache=null,this.pooledCacheLanes=0,this.formState=c,this.transitionTypes=null,this.incompleteTransitions=new Map}function b5(e,t,n,r,i,a,o,s,c,l,u,d){return e=new y5(e,t,n,o,c,l,u,d,s),t=1,!0===a&&(t|=24),a=sl(3,null,null,t),e.current=a,a.stateNode=e,t=ad(),t.refCount++,e.pooledCache=t,t.refCount++,a.memoizedState={element:r,isDehydrated:n,cache:t},mf(a),e}function x5(e,t,n,r,i,a){i=function(e){return e?e=al:al}(i),r.context===null?r.context=i:r.pendingContext=i,r=gf(t),r.payload={element:n},(a=a===void 0?null:a)!==null&&(r.callback=a),(n=_f(e,r,t))!==null&&(o4(n,e,t),vf(n,e,t))}function S5(e,t){if((e=e.memoizedState)!==null&&e.dehydrated!==null){var n=e.retryLane;e.retryLane=n!==0&&n<t?n:t}}function C5(e,t){S5(e,t),(e=e.alternate)&&S5(e,t)}function w5(e){if(e.tag===13||e.tag===31){var t=nl(e,67108864);t!==null&&o4(t,e,67108864),C5(e,67108864)}}function T5(e){if(e.tag===13||e.tag===31){var t=r4();t=xn(t);var n=nl(e,t);n!==null&&o4(n,e,t),C5(e,t)}}var E5=!0;function e7(e,t,n,r){var i=k.T;k.T=null;var a=A.p;try{A.p=2,n7(e,t,n,r)}finally{A.p=a,k.T=i}}function t7(e,t,n,r){var i=k.T;k.T=null;var a=A.p;try{A.p=8,n7(e,t,n,r)}finally{A.p=a,k.T=i}}function n7(e,t,n,r){if(E5){var i=r7(r);if(i===null)h6(e,t,r,i7,n),h7(e,r);else if(_7(i,e,t,n,r))r.stopPropagation();else if(h7(e,r),t&4&&-1<m7.indexOf(e)){for(;i!==null;){var a=lr(i);if(a!==null)switch(a.tag){case 3:if((a=a.stateNode).current.memoizedState.isDehydrated){var o=ln(a.pendingLanes);if(o!==0){var s=a;for(s.pendingLanes|=2,s.entangledLanes|=2;o;){var c=1<<31-nn(o);s.entanglements[1]|=c,o&=~c}C3(a),!(W&6)&&(h2=_t()+500,w3(0,!1))}}break;case 31:case 13:(s=nl(a,2))!==null&&o4(s,a,2),d4(),C5(a,2)}if((a=r7(r))===null&&h6(e,t,r,i7,n),a===i)break;i=a}i!==null&&r.stopPropagation()}else h6(e,t,r,null,n)}}function r7(e){return e=Si(e),a7(e)}var i7=null;function a7(e){if(i7=null,(e=cr(e))!==null){var t=a(e);if(t===null)e=null;else{var n=t.tag;if(n===13){if((e=o(t))!==null)return e;e=null}else if(n===31){if((e=s(t))!==null)return e;e=null}else if(n===3){if(t.stateNode.current.memoizedState.isDehydrated)return t.tag===3?t.stateNode.containerInfo:null;e=null}else t!==e&&(e=null)}}return i7=e,null}function o7(e){switch(e){case`beforetoggle`:case`cancel`:case`click`:case`close`:case`contextmenu`:case`copy`:case`cut`:case`auxclick`:case`dblclick`:case`dragend`:case`dragstart`:case`drop`:case`focusin`:case`focusout`:case`input`:case`invalid`:case`keydown`:case`keypress`:case`keyup`:case`mousedown`:case`mouseup`:case`paste`:case`pause`:case`play`:case`pointercancel`:case`pointerdown`:case`pointerup`:case`ratechange`:case`reset`:case`seeked`:case`submit`:case`toggle`:case`touchcancel`:case`touchend`:case`touchstart`:case`volumechange`:case`change`:case`selectionchange`:case`textInput`:case`compositionstart`:case`compositionend`:case`compositionupdate`:case`beforeblur`:case`afterblur`:case`beforeinput`:case`blur`:case`fullscreenchange`:case`fullscreenerror`:case`focus`:case`hashchange`:case`popstate`:case`select`:case`selectstart`:return 2;case`drag`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`mousemove`:case`mouseout`:case`mouseover`:case`pointermove`:case`pointerout`:case`pointerover`:case`resize`:case`scroll`:case`touchmove`:case`wheel`:case`mouseenter`:case`mouseleave`:case`pointerenter`:case`pointerleave`:return 8;case`message`:switch(vt()){case yt:return 2;case bt:return 8;case xt:case St:return 32;case Ct:return 268435456;default:return 32}default:return 32}}var s7=!1,c7=null,l7=null,u7=null,d7=new Map,f7=new Map,p7=[],m7=`mousedown mouseup touchcancel touchend touchstart auxclick dblclick pointercancel pointerdown pointerup dragend dragstart drop compositionend compositionstart keydown keypress keyup input textInput copy cut paste click change contextmenu reset`.split(` `);function h7(e,t){switch(e){case`focusin`:case`focusout`:c7=null;break;case`dragenter`:case`dragleave`:l7=null;break;case`mouseover`:case`mouseout`:u7=null;break;case`pointerover`:case`pointerout`:d7.delete(t.pointerId);break;case`gotpointercapture`:case`lostpointercapture`:f7.delete(t.pointerId)}}function g7(e,t,n,r,i,a){return e===null||e.nativeEvent!==a?(e={blockedOn:t,domEventName:n,eventSystemFlags:r,nativeEvent:a,targetContainers:[i]},t!==null&&(t=lr(t))!==null&&w5(t),e):(e.eventSystemFlags|=r,t=e.targetContainers,i!==null&&t.indexOf(i)===-1&&t.push(i),e)}function _7(e,t,n,r,i){switch(t){case`focusin`:return c7=g7(c7,e,t,n,r,i),!0;case`dragenter`:return l7=g7(l7,e,t,n,r,i),!0;case`mouseover`:return u7=g7(u7,e,t,n,r,i),!0;case`pointerover`:var a=i.pointerId;return d7.set(a,g7(d7.get(a)||null,e,t,n,r,i)),!0;case`gotpointercapture`:return a=i.pointerId,f7.set(a,g7(f7.get(a)||null,e,t,n,r,i)),!0}return!1}function v7(e){var t=cr(e.target);if(t!==null){var n=a(t);if(n!==null){if((t=n.tag)===13){if((t=o(n))!==null){e.blockedOn=t,Cn(e.priority,function(){T5(n)});return}}else if(t===31){if((t=s(n))!==null){e.blockedOn=t,Cn(e.priority,function(){T5(n)});return}}else if(t===3&&n.stateNode.current.memoizedState.isDehydrated){e.blockedOn=n.tag===3?n.stateNode.containerInfo:null;return}}}e.blockedOn=null}function y7(e){if(e.blockedOn!==null)return!1;for(var t=e.targetContainers;0<t.length;){var n=r7(e.nativeEvent);if(n===null){n=e.nativeEvent;var r=new n.constructor(n.type,n);xi=r,n.target.dispatchEvent(r),xi=null}else return(t=lr(n))!==null&&w5(t),e.blockedOn=n,!1;t.shift()}return!0}function b7(e,t,n){y7(e)&&n.delete(t)}function x7(){s7=!1,c7!==null&&y7(c7)&&(c7=null),l7!==null&&y7(l7)&&(l7=null),u7!==null&&y7(u7)&&(u7=null),d7.forEach(b7),f7.forEach(b7)}function S7(e,n){e.blockedOn===n&&(e.blockedOn=null,s7||(s7=!0,t.unstable_scheduleCallback(t.unstable_NormalPriority,x7)))}var C7=null;function w7(e){C7!==e&&(C7=e,t.unstable_scheduleCallback(t.unstable_NormalPriority,function(){C7===e&&(C7=null);for(var t=0;t<e.length;t+=3){var n=e[t],r=e[t+1],i=e[t+2];if(typeof r!=`function`){if(a7(r||n)===null)continue;break}var a=lr(n);a!==null&&(e.splice(t,3),t-=3,Eh(a,{pending:!0,data:i,method:n.method,action:r},r,i))}}))}function $(e){function t(t){return S7(t,e)}c7!==null&&S7(c7,e),l7!==null&&S7(l7,e),u7!==null&&S7(u7,e),d7.forEach(t),f7.forEach(t);for(var n=0;n<p7.length;n++){var r=p7[n];r.blockedOn===e&&(r.blockedOn=null)}for(;0<p7.length&&(n=p7[0]).blockedOn===null;)v7(n),n.blockedOn===null&&p7.shift();if((n=(e.ownerDocument||e).$$reactFormReplay)!=null)for(r=0;r<n.length;r+=3){var i=n[r],a=n[r+1],o=i[En]||null;if(typeof a==`function`)o||w7(n);else if(o){var s=null;if(a&&a.hasAttribute(`formAction`)){if(i=a,o=a[En]||null)s=o.formAction;else if(a7(i)!==null)continue}else s=o.action;typeof s==`function`?n[r+1]=s:(n.splice(r,3),r-=3),w7(n)}}}function T7(){function e(e){e.canIntercept&&e.info===`react-transition`&&e.intercept({handler:function(){return new Promise(function(e){return i=e})},focusReset:`manual`,scroll:`manual`})}function t(){i!==null&&(i(),i=null),r||setTimeout(n,20)}function n(){if(!r&&!navigation.transition){var e=navigation.currentEntry;e&&e.url!=null&&navigation.navigate(e.url,{state:e.getState(),info:`react-transition`,history:`replace`})}}if(typeof navigation==`object`){var r=!1,i=null;return navigation.addEventListener(`navigate`,e),navigation.addEventListener(`navigatesuccess`,t),navigation.addEventListener(`navigateerror`,t),setTimeout(n,100),function(){r=!0,navigation.removeEventListener(`navigate`,e),navigation.removeEventListener(`navigatesuccess`,t),navigation.removeEventListener(`navigateerror`,t),i!==null&&(i(),i=null)}}}function E7(e){this._internalRoot=e}e9.prototype.render=E7.prototype.render=function(e){var t=this._internalRoot;if(t===null)throw Error(i(409));x5(t.current,r4(),e,t,null,null)},e9.prototype.unmount=E7.prototype.unmount=function(){var e=this._internalRoot;if(e!==null){this._internalRoot=null;var t=e.containerInfo;x5(e.current,2,null,e,null,null),d4(),t[er]=null}};function e9(e){this._internalRoot=e}e9.prototype.unstable_scheduleHydration=function(e){if(e){var t=Sn();e={blockedOn:null,target:e,priority:t};for(var n=0;n<p7.length&&t!==0&&t<p7[n].priority;n++);p7.splice(n,0,e),n===0&&v7(e)}};var t9=n.version;if(t9!==`19.3.1`)throw Error(i(527,t9,`19.3.1`));A.findDOMNode=function(e){var t=e._reactInternals;if(t===void 0)throw typeof e.render==`function`?Error(i(188)):(e=Object.keys(e).join(`,`),Error(i(268,e)));return e=l(t),e=e===null?null:u(e),e=e===null?null:e.stateNode};var n9={bundleType:0,version:`19.3.1`,rendererPackageName:`react-dom`,currentDispatcherRef:k,reconcilerVersion:`19.3.1`};if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`){var r9=__REACT_DEVTOOLS_GLOBAL_HOOK__;if(!r9.isDisabled&&r9.supportsFiber)try{Et=r9.inject(n9),en=r9}catch{}}e.createRoot=function(e,t){if(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)throw Error(i(299));var n=!1,r=``,a=Sg,o=Cg,s=wg;return t!=null&&(!0===t.unstable_strictMode&&(n=!0),t.identifierPrefix!==void 0&&(r=t.identifierPrefix),t.onUncaughtError!==void 0&&(a=t.onUncaughtError),t.onCaughtError!==void 0&&(o=t.onCaughtError),t.onRecoverableError!==void 0&&(s=t.onRecoverableError)),t=b5(e,1,!1,null,null,n,r,null,a,o,s,T7),e[er]=t.current,p6(e),new E7(t)}})),no=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=to()}))(),ro=[`Jan`,`Feb`,`Mar`,`Apr`,`May`,`Jun`,`Jul`,`Aug`,`Sep`,`Oct`,`Nov`,`Dec`],io=RegExp(`(?<![:\\w])(?:(${ro.join(`|`)}) (\\d\\d?) )?(\\d\\d):(\\d\\d) UTC(?:([+-])(\\d\\d)(\\d\\d)?)?\\b`,`g`);function ao(e,t,n){return e.replace(io,(e,...r)=>{let[i,a,o,s,c,l=0,u=0]=r,d=(c===`-`?-1:1)*(60*Number(l)+Number(u)),f=new Date(t),p=[-1,0,1].map(e=>{let t=i?[f.getUTCFullYear()+e,ro.indexOf(i),Number(a)]:[f.getUTCFullYear(),f.getUTCMonth(),f.getUTCDate()+e];return Date.UTC(...t,Number(o),Number(s)-d)}).reduce((e,n)=>Math.abs(e-t)<=Math.abs(n-t)?e:n);return n(new Date(p),i!==void 0)})}var oo=/"(?:evidence|reason)":"(?:[^"\\]|\\.)*"|"due":\{[^{}]*\}|"why":\[(?:"(?:[^"\\]|\\.)*",?)*\]/g,so={search:[`Search tables, columns, pages, jobs …`,`テーブル・カラム・ページ・ジョブを検索…`,`搜索表、字段、页面、作业……`],searchHint:[`Filters: type:dashboard, owner:team, tag:pii, region:eu`,`絞り込み: type:dashboard、owner:team、tag:pii、region:eu`,`筛选：type:dashboard、owner:team、tag:pii、region:eu`],noResults:[`Nothing is called “{0}”.`,`「{0}」は見つかりません。`,`没有名为“{0}”的内容。`],copyOf:[`Static copy of {0}`,`{0} 時点の静的コピー`,`{0} 的静态副本`],needsServer:[`Impact, the steps of a computation, runs and reports need a server: headwater scan FOLDER`,`影響範囲、計算の手順、実行履歴、レポートにはサーバーが必要です: headwater scan FOLDER`,`影响分析、计算步骤、运行记录和报告需要服务器：headwater scan FOLDER`],missingFile:[`The file {0} is missing. Reload the page, or copy the whole folder.`,`ファイル {0} がありません。ページを再読み込みするか、フォルダー全体をコピーしてください。`,`缺少文件 {0}。请刷新页面，或复制整个文件夹。`],timesIn:[`Times are in {0}.`,`時刻は {0} です。`,`时间均为 {0}。`],setIn:[`The deadline is set in {0}.`,`期限は {0} で設定されています。`,`截止时间按 {0} 设定。`],declaredLine:[`Dashes and dots: declared by a person`,`一点鎖線: 人が宣言したフロー`,`点划线：人工声明的数据流`],keys:[`Keys`,`キー操作`,`快捷键`],keySearch:[`Search`,`検索`,`搜索`],keyResults:[`All results of a search`,`すべての検索結果`,`全部搜索结果`],keyMove:[`Go to a link, a card or a column, and open it`,`リンク・カード・カラムへ移動して開く`,`移到链接、卡片或字段并打开`],keyTree:[`Move in the tree, and open or close a folder`,`ツリー内を移動し、フォルダーを開閉`,`在树中移动，展开或收起文件夹`],keyClear:[`Close, or clear the selection`,`閉じる、または選択を解除`,`关闭或取消选择`],dependents:[`{0} data {store|stores} downstream:`,`下流のデータ {0} 件:`,`下游数据 {0} 项：`],manyDependents:[`At least {0} data stores downstream:`,`下流のデータ {0} 件以上:`,`下游数据至少 {0} 项：`],nearNames:[`No match. Did you mean`,`一致するものはありません。もしかして`,`没有匹配项。您要找的是不是`],indexing:[`The index of words is being built. Matches may be missing.`,`単語の索引を作成中です。結果が欠けている可能性があります。`,`正在建立词语索引，结果可能不完整。`],recent:[`Recently viewed`,`最近表示した項目`,`最近查看`],moreResults:[`There are more. Show all (Shift+Enter)`,`ほかにもあります。すべて表示（Shift+Enter）`,`还有更多。显示全部（Shift+Enter）`],platformMap:[`The platform`,`プラットフォーム`,`平台`],platformHint:[`Click a group or a line to open it, or a table to see its lineage.`,`グループや線をクリックすると開き、テーブルをクリックするとリネージを表示します。`,`点击分组或连线可展开，点击表可查看血缘。`],by:[`Group by`,`グループ`,`分组`],REGION:[`region`,`リージョン`,`区域`],PLATFORM:[`system`,`システム`,`系统`],NAMESPACE:[`server`,`サーバー`,`服务器`],DATABASE:[`database`,`データベース`,`数据库`],SCHEMA:[`schema`,`スキーマ`,`模式`],regions:[`Regions`,`リージョン`,`区域`],recentChanges:[`What changed`,`最近の変更`,`最近变更`],noChanges:[`Nothing has changed yet.`,`変更はまだありません。`,`尚无变更。`],today:[`Today`,`今日`,`今天`],ADDED:[`new`,`新規`,`新增`],MODIFIED:[`changed`,`変更`,`变更`],DELETED:[`deleted`,`削除`,`删除`],up:[`Upstream`,`上流`,`上游`],down:[`Downstream`,`下流`,`下游`],oneMore:[`One hop more`,`もう1ホップ`,`再展开一级`],oneLess:[`One hop less`,`1ホップ戻す`,`收起一级`],all:[`All`,`すべて`,`全部`],more:[`{0} more`,`あと{0}件`,`另有 {0} 个`],moreGroups:[`{0} more {group|groups}`,`ほか{0}グループ`,`另有 {0} 个分组`],columns:[`Columns`,`カラム`,`字段`],moreColumns:[`{0} more {column|columns}`,`ほか{0}カラム`,`另有 {0} 个字段`],producers:[`Written by`,`書き込むジョブ`,`写入作业`],consumers:[`Read by`,`読み取るジョブ`,`读取作业`],reads:[`Reads`,`読み取り`,`读取`],writes:[`Writes`,`書き込み`,`写入`],owner:[`Owner`,`所有者`,`负责人`],noOwner:[`No owner`,`所有者なし`,`无负责人`],tags:[`Tags`,`タグ`,`标签`],changed:[`Changed`,`更新`,`更新时间`],lastRun:[`Last run`,`最終実行`,`最近运行`],aliases:[`Also known as`,`別名`,`别名`],partitions:[`Latest partitions`,`最新のパーティション`,`最新分区`],namespace:[`Namespace`,`ネームスペース`,`命名空间`],kind:[`Kind`,`種類`,`类型`],name:[`Name`,`名前`,`名称`],distance:[`Hops`,`ホップ数`,`级数`],sql:[`SQL`,`SQL`,`SQL`],sqlChanged:[`What changed in the SQL`,`SQLの変更点`,`SQL 的变更`],operators:[`Operators`,`演算子`,`算子`],sqlOfColumn:[`The SQL that makes this column`,`このカラムを作るSQL`,`生成该字段的 SQL`],assumes:[`Provided that {0}`,`前提: {0}`,`前提：{0}`],expression:[`Made by`,`計算式`,`计算方式`],showLineage:[`Lineage of this`,`この項目のリネージ`,`查看其血缘`],close:[`Close`,`閉じる`,`关闭`],back:[`Back`,`戻る`,`返回`],showPath:[`Only the path between this and {0}`,`これと{0}の間の経路だけ`,`仅显示它与 {0} 之间的路径`],wholePicture:[`Whole picture`,`全体の図`,`完整视图`],noPath:[`Nothing flows between the two.`,`両者の間にデータの流れはありません。`,`两者之间没有数据流。`],savePng:[`Save as PNG`,`PNGで保存`,`保存为 PNG`],pin:[`Pin`,`ピン留め`,`固定`],unpin:[`Unpin`,`ピン留めを外す`,`取消固定`],pinned:[`Pinned`,`ピン留め中`,`已固定`],pinHint:[`Keep this in the picture while you go on`,`別の項目に移っても図に残します`,`切换到其他节点时仍保留在图中`],hide:[`Hide`,`非表示`,`隐藏`],hiddenCards:[`{0} hidden. Show`,`{0}件を非表示中。表示する`,`已隐藏 {0} 个。显示`],openGroups:[`{0} open {group|groups}. Close`,`{0}グループを展開中。閉じる`,`已展开 {0} 个分组。收起`],direct:[`Values only`,`値の流れのみ`,`仅取值依赖`],directHint:[`Only where values come from, without filters, joins and sorting`,`フィルター・結合・並べ替えを除き、値の流れだけを表示`,`只看取值来源，不含过滤、关联和排序`],impact:[`Who is affected`,`影響範囲`,`影响范围`],whatIf:[`What if`,`変更の種類`,`变更类型`],changeData:[`its data change`,`データが変わる`,`数据变化`],changeDrop:[`it is dropped`,`削除する`,`删除`],changeRename:[`it is renamed`,`名前を変える`,`重命名`],changeRetype:[`it gets another type`,`型を変える`,`修改类型`],rows:[`Only in rows with`,`対象の行`,`仅限以下行`],newType:[`New type`,`新しい型`,`新类型`],invalidScope:[`Write conditions as column=value,value or column=from..to, with ; between them.`,`条件は column=value,value または column=from..to の形で、; で区切って入力してください。`,`条件请写成 column=value,value 或 column=from..to，并用 ; 分隔。`],nothingAffected:[`Nothing is affected.`,`影響はありません。`,`没有受影响的内容。`],effect:[`Effect`,`影響`,`影响`],effects:[`breaks: {0} · changes: {1}`,`壊れる: {0} · 変わる: {1}`,`中断：{0} · 变化：{1}`],breaks:[`breaks`,`壊れる`,`中断`],merelyChanges:[`changes`,`変わる`,`变化`],because:[`Reason`,`理由`,`原因`],inDoubt:[`In doubt: {0}`,`不確実: {0}`,`存疑：{0}`],excluded:[`Flows that read none of these rows`,`対象の行を読まない流れ`,`不读取这些行的数据流`],backfill:[`What must run again`,`再実行が必要なタスク`,`需要重跑的任务`],firstDay:[`First changed day`,`変更の開始日`,`变更起始日`],lastDay:[`Last changed day`,`変更の終了日`,`变更结束日`],nothingToRun:[`No task must run again.`,`再実行が必要なタスクはありません。`,`没有需要重跑的任务。`],wave:[`Wave`,`順序`,`批次`],runDates:[`Dates`,`実行日`,`运行日期`],once:[`once`,`1 回`,`一次`],allDays:[`all days`,`すべての日`,`所有日期`],dayByDay:[`{0}, day by day`,`{0}（1 日ずつ順に）`,`{0}（逐日）`],unknownWindow:[`Unknown window: {0}`,`参照期間が不明: {0}`,`时间窗口未知：{0}`],sources:[`Where it comes from`,`由来`,`数据来源`],picture:[`Picture`,`図`,`图`],download:[`Download CSV`,`CSVをダウンロード`,`下载 CSV`],copied:[`Copied`,`コピーしました`,`已复制`],copyByHand:[`Copy this text:`,`このテキストをコピーしてください:`,`请复制以下文本：`],copyLink:[`Copy link`,`リンクをコピー`,`复制链接`],copyCommand:[`Copy as command`,`コマンドとしてコピー`,`复制为命令`],copyQuery:[`Copy as GraphQL`,`GraphQLとしてコピー`,`复制为 GraphQL`],saveImage:[`Save as SVG`,`SVGで保存`,`保存为 SVG`],share:[`Share`,`共有`,`分享`],now:[`Now`,`現在`,`现在`],asOf:[`As of`,`時点`,`时间点`],compare:[`Compare with now`,`現在と比較`,`与现在比较`],added:[`New since then`,`その後に追加`,`此后新增`],gone:[`Gone since then`,`その後に削除`,`此后消失`],differs:[`Changed since then`,`その後に変更`,`此后变更`],uncertainDifference:[`What is missing at one of the two times looks new or gone.`,`一方の時点で欠けている項目は、追加または削除として表示されます。`,`任一时间点缺失的内容会显示为新增或消失。`],failed:[`A part could not be loaded: {0} — Try again`,`一部を読み込めませんでした: {0} — 再試行`,`部分内容加载失败：{0} — 重试`],stale:[`This may be out of date: {0} — Try again`,`最新ではない可能性があります: {0} — 再試行`,`内容可能已过期：{0} — 重试`],gap:[`Region {0} is missing: {1}`,`リージョン{0}が欠けています: {1}`,`缺少区域 {0}：{1}`],truncated:[`There is more than could be shown ({0}).`,`表示しきれない項目があります（{0}）。`,`内容过多，未能全部显示（{0}）。`],summedUp:[`Too many for one picture: the rest is summed up. Search finds all.`,`多すぎるため、残りはまとめて表示しています。検索ではすべて見つかります。`,`数量过多，其余已合并显示。可通过搜索找到全部。`],pathGoesOn:[`The path goes on. Show all`,`経路には続きがあります。すべて表示`,`路径尚未显示完。显示全部`],hopsOf:[`{0} of {1}`,`{0} / {1}`,`{0} / {1}`],copies:[`{0} {copy|copies} folded`,`コピー{0}件を省略`,`已折叠 {0} 个副本`],unfold:[`Show these plain copies:`,`これらの単純コピーを表示:`,`显示这些原样副本：`],foldedCopies:[`Double lines pass {0} plain {copy|copies}. Show`,`二重線は単純コピー{0}件を経由します。表示する`,`双线经过 {0} 个原样副本。显示`],omittedLines:[`{0} {flow|flows} among the neighbours left out. Show`,`隣接する項目どうしの流れ{0}件を省略。表示する`,`已省略相邻节点之间的 {0} 条数据流。显示`],foldAgain:[`Fold the copies again`,`コピーを再び省略する`,`重新折叠副本`],outside:[`Scroll to the cards outside the window`,`画面外のカードへスクロール`,`滚动到窗口外的卡片`],web:[`Web`,`ウェブ`,`Web`],services:[`Services`,`サービス`,`服务`],files:[`Files`,`ファイル`,`文件`],paneWidth:[`Width of the details`,`詳細の幅`,`详情栏宽度`],howComputed:[`How is it computed?`,`どう計算されている？`,`它是如何计算的？`],stepsHint:[`{0} {step|steps}, from the column back to its sources.`,`カラムからソースまでさかのぼる{0}ステップです。`,`从该字段追溯到源头，共 {0} 步。`],stepNumber:[`step {0}`,`ステップ{0}`,`第 {0} 步`],isSource:[`A source: nothing is known to flow into it.`,`ソースです。ここへの流れは確認されていません。`,`源头：没有已知的数据流入。`],noInputShown:[`No input was found, but the answer is incomplete.`,`入力は見つかりませんが、結果は不完全です。`,`未找到输入，但结果不完整。`],copiedFrom:[`is copied from`,`のコピー元:`,`复制自`],madeFrom:[`from`,`入力:`,`来自`],coarseFrom:[`Known by table only, not by column: from`,`テーブル単位でのみ判明。入力:`,`仅知表级依赖，来自`],noExpression:[`is made by an expression that is not known ({0}) from`,`は式が不明です（{0}）。入力:`,`的计算式未知（{0}），来自`],noColumnInput:[`is in a table that a job writes, but no other column’s values are known to flow into it. It may be a count of rows, a constant or data from outside, or the job was not understood.`,`のテーブルはジョブが書き込みますが、他のカラムの値の流入は確認されていません。行数・定数・外部からのデータであるか、ジョブを解析できなかった可能性があります。`,`所在的表由作业写入，但没有已知的其他字段的值流入。它可能是行数、常量或外部数据，也可能是作业未能解析。`],inSubquery:[`is computed in a subquery or a part of a UNION (see the SQL) from`,`はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。入力:`,`在子查询或 UNION 的分支中计算（见 SQL），来自`],partlyInSubquery:[`Other values of it are computed in a subquery or a part of a UNION (see the SQL).`,`一部の値はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。`,`另有部分值在子查询或 UNION 的分支中计算（见 SQL）。`],partlyNoExpression:[`Other values of it are made by an expression that is not known.`,`一部の値は式が不明です。`,`另有部分值的计算式未知。`],innerFormulas:[`Within the SQL:`,`SQL内の式:`,`SQL 中的表达式：`],keepsRows:[`Earlier rows of the table are kept.`,`テーブルの既存の行は引き継がれます。`,`表中已有的行会被保留。`],severalQueries:[`The SQL has several queries. Each block below is from one of them:`,`SQLには複数のクエリがあります。以下の各ブロックはそのうちの1つのものです:`,`SQL 包含多个查询，以下每一组来自其中一个查询：`],filter:[`Filter:`,`絞り込み条件:`,`过滤条件：`],groupedBy:[`Grouped by:`,`集計単位:`,`分组依据：`],filtersUnknown:[`The filters could not be read from the SQL.`,`SQLから絞り込み条件を読み取れませんでした。`,`无法从 SQL 中读取过滤条件。`],allInputs:[`All inputs by owner, with the keys of joins and filters`,`所有者別のすべての入力（結合キーとフィルターを含む）`,`按负责人列出全部输入（含关联键和过滤字段）`],chooseColumn:[`How is a column computed?`,`カラムの計算方法を見る:`,`查看字段的计算方式：`],wayOf:[`The way of {0}`,`{0} の通り道`,`{0} 经过的算子`],wayOfTables:[`The way of the tables that {0} comes from`,`{0} の元になるテーブルの通り道`,`{0} 的来源表经过的算子`],drawnAbove:[`(its inputs are drawn above)`,`（入力は上に表示）`,`（其输入见上方）`],unimportant:[`{0} hidden by filters of the catalog`,`カタログのフィルターで{0}件を非表示`,`目录的过滤规则隐藏了 {0} 个`],unimportantShown:[`Apply the filters of the catalog`,`カタログのフィルターを適用する`,`应用目录的过滤规则`],hiddenBy:[`Hidden in the lineage of others: {0} ({1})`,`ほかのリネージでは非表示: {0}（{1}）`,`在其他血缘中隐藏：{0}（{1}）`],sourceList:[`Sources`,`ソース`,`数据源`],sourcesFailing:[`{0} {source fails|sources fail}`,`{0} 件のソースでエラー`,`{0} 个数据源出错`],sourceItems:[`{0} {task or table|tasks and tables}`,`タスクとテーブル {0} 件`,`{0} 个任务和表`],sourceSent:[`sent by a client`,`クライアントから送信`,`由客户端发送`],lastSuccess:[`Last success: {0}`,`最終成功: {0}`,`上次成功：{0}`],neverRead:[`Not read completely yet.`,`まだ完全には読み込まれていません。`,`尚未完整读取。`],sourceFailed:[`Failed on {0}: {1}`,`{0} に失敗: {1}`,`{0} 失败：{1}`],problems:[`{0} {problem|problems}`,`問題 {0} 件`,`{0} 个问题`],moreProblems:[`and {0} more`,`ほか {0} 件`,`另有 {0} 个`],task:[`Task`,`タスク`,`任务`],file:[`File`,`ファイル`,`文件`],schedule:[`Schedule`,`スケジュール`,`调度`],deadline:[`Deadline`,`期限`,`截止时间`],priority:[`Priority`,`優先度`,`优先级`],version:[`Version`,`バージョン`,`版本`],doubt:[`Not certain: {0}`,`不確実: {0}`,`不确定：{0}`],doubts:[`Not certain, for {0} reasons`,`不確実です（理由は {0} 件）`,`不确定，共 {0} 个原因`],incomplete:[`Its lineage may be incomplete`,`リネージが不完全な可能性があります`,`血缘可能不完整`],addedWith:[`with at least {0} more`,`ほか {0} 件以上`,`另有至少 {0} 个`],reportedBy:[`Reported by`,`報告元`,`上报来源`],"authority STATE":[`Catalog`,`カタログ`,`元数据目录`],"authority DEFINITION":[`Definition`,`定義`,`定义`],"authority RUN":[`Runs`,`実行`,`运行`],"authority OBSERVATION":[`Log`,`ログ`,`日志`],"authority DECLARATION":[`Declaration`,`宣言`,`声明`],"fact KIND":[`kind`,`種類`,`类型`],"fact COLUMNS":[`columns`,`カラム`,`字段`],"fact DESCRIPTION":[`description`,`説明`,`描述`],"fact OWNERS":[`owners`,`オーナー`,`负责人`],"fact TAGS":[`tags`,`タグ`,`标签`],"fact SQL":[`SQL`,`SQL`,`SQL`],"fact LINEAGE":[`lineage`,`リネージ`,`血缘`],"fact RUNS":[`runs`,`実行`,`运行`],reportedSince:[`since {0}`,`{0} から`,`自 {0}`],reportedUntil:[`history since {0}`,`{0} 以降は履歴`,`自 {0} 起为历史`],splitOff:[`Split off`,`分離する`,`拆分`],otherWriters:[`Also write its tables`,`同じテーブルへの書き込み`,`也写入这些表`],sameJob:[`Same job`,`同じジョブ`,`同一作业`],anotherJob:[`Another job`,`別のジョブ`,`不同作业`],sameJobAs:[`{0} is {1}`,`{0} は {1} と同じ`,`{0} 即 {1}`],notSameJob:[`{0} is not {1}`,`{0} は {1} と別`,`{0} 不是 {1}`],ownJob:[`{0} is a job of its own`,`{0} は独立したジョブ`,`{0} 是独立作业`],declarations:[`Declared by people`,`手動の宣言`,`人工声明`],correct:[`Correct a flow, owner, description or tag`,`フロー・オーナー・説明・タグを修正`,`修正数据流、负责人、描述或标签`],correctProcess:[`Correct the owner, description or a tag`,`オーナー・説明・タグを修正`,`修正负责人、描述或标签`],correctColumn:[`Correct a flow, the description or a tag`,`フロー・説明・タグを修正`,`修正数据流、描述或标签`],correction:[`Change`,`変更内容`,`更改`],"DECLARE FLOW":[`Add a flow into this`,`ここへのフローを追加`,`添加流入的数据流`],"REMOVE FLOW":[`Remove a flow into this`,`ここへのフローを削除`,`移除流入的数据流`],"DECLARE OWNER":[`Declare an owner`,`オーナーを宣言`,`声明负责人`],"REMOVE OWNER":[`Remove an owner`,`オーナーを削除`,`移除负责人`],"DECLARE DESCRIPTION":[`Write the description`,`説明を書く`,`编写描述`],"REMOVE DESCRIPTION":[`Remove the description`,`説明を削除`,`移除描述`],ownerHint:[`Declared owners replace the reported ones.`,`宣言したオーナーは、報告されたオーナーを置き換えます。`,`声明的负责人将取代上报的负责人。`],description:[`Description`,`説明`,`描述`],findSource:[`Find the table it comes from`,`元のテーブルを検索`,`搜索来源表`],flowSource:[`From`,`フロー元`,`来源`],column:[`Column`,`カラム`,`字段`],choose:[`Choose …`,`選択…`,`请选择……`],why:[`Reason (optional)`,`理由（任意）`,`原因（可选）`],save:[`Save`,`保存`,`保存`],cancel:[`Cancel`,`キャンセル`,`取消`],withdraw:[`Withdraw`,`取り消す`,`撤回`],declaredFlow:[`Flow from {0}`,`{0} からのフロー`,`来自 {0} 的数据流`],declaredOwner:[`Owner {0}`,`オーナー {0}`,`负责人 {0}`],removedFact:[`Removed: {0}`,`削除済み: {0}`,`已移除：{0}`],noticeUntil:[`until {0}`,`{0}まで`,`截至 {0}`],temporary:[`{0} temporary {table is|tables are} folded`,`一時テーブル{0}件を省略`,`已折叠 {0} 个临时表`],coarse:[`Dashed: known by table, not by column`,`破線: テーブル単位でのみ判明`,`虚线：仅知表级依赖`],provisional:[`Dotted: from a run that has not ended`,`点線: 実行中のジョブによる`,`点线：来自尚未结束的运行`],unresolved:[`Tables in the SQL that nobody has reported`,`SQL内の未報告テーブル`,`SQL 中尚未上报的表`],loading:[`Loading …`,`読み込み中…`,`加载中……`],slow:[`headwater takes longer than usual.`,`headwaterの応答に時間がかかっています。`,`headwater 响应比平时慢。`],notFound:[`This is not known, or was not at that time.`,`この項目は存在しないか、その時点では存在しませんでした。`,`该项不存在，或在该时间点尚不存在。`],retry:[`Try again`,`再試行`,`重试`],offline:[`headwater does not answer. Is it running?`,`headwaterが応答しません。起動していますか？`,`headwater 无响应，请确认其正在运行。`],needsToken:[`This server needs a token.`,`このサーバーにはトークンが必要です。`,`此服务器需要令牌。`],token:[`Token`,`トークン`,`令牌`],signIn:[`Continue`,`続ける`,`继续`],nothing:[`Nothing flows here yet`,`まだデータの流れがありません`,`尚无数据流`],stepScan:[`Scan a folder of SQL, a dbt project or job definitions`,`SQL・dbtプロジェクト・ジョブ定義のフォルダーをスキャンする`,`扫描 SQL、dbt 项目或作业定义所在的文件夹`],stepOpenLineage:[`Let jobs report their runs with OpenLineage`,`ジョブの実行をOpenLineageで報告させる`,`让作业通过 OpenLineage 上报运行情况`],stepLoad:[`Load a file of events`,`イベントのファイルを読み込む`,`加载事件文件`],stepToken:[`If the server needs a token, set HEADWATER_TOKEN, or OPENLINEAGE_API_KEY for jobs.`,`トークンが必要なサーバーでは HEADWATER_TOKEN（ジョブでは OPENLINEAGE_API_KEY）を設定してください。`,`如果服务器需要令牌，请设置 HEADWATER_TOKEN（作业请设置 OPENLINEAGE_API_KEY）。`],copy:[`Copy`,`コピー`,`复制`],noFlows:[`No lineage is known for this.`,`リネージは不明です。`,`暂无已知血缘。`],theme:[`Light or dark`,`表示テーマ`,`明暗主题`],language:[`Language`,`言語`,`语言`],editor:[`GraphQL editor`,`GraphQLエディター`,`GraphQL 编辑器`],zoomIn:[`Zoom in`,`拡大`,`放大`],zoomOut:[`Zoom out`,`縮小`,`缩小`],fit:[`Show all`,`全体を表示`,`显示全部`],details:[`Details`,`詳細`,`详情`],sensitive:[`Sensitive`,`機密`,`敏感`],global:[`Part of a global table`,`グローバルテーブルの一部`,`全局表的一部分`],deleted:[`Deleted`,`削除済み`,`已删除`],dataStores:[`{0} {table or topic|tables and topics}`,`テーブル・トピック{0}件`,`{0} 个表和主题`],dashboards:[`Dashboards`,`ダッシュボード`,`仪表板`],openDashboard:[`Open {0}`,`{0}を開く`,`打开{0}`],usage:[`Usage`,`利用状況`,`使用情况`],notLogged:[`Not known: no query log covers this.`,`不明です。対象のクエリログがありません。`,`未知：没有覆盖此表的查询日志。`],noLog:[`no log`,`ログなし`,`无日志`],loggedDays:[`A query log covers {0} of the last {1} days.`,`直近{1}日のうち{0}日分のクエリログがあります。`,`最近 {1} 天中有 {0} 天有查询日志。`],queries:[`Queries`,`クエリ数`,`查询次数`],users:[`Users`,`ユーザー数`,`用户数`],lastRead:[`Last read`,`最終参照`,`最近读取`],mostRead:[`Most read`,`よく参照されるカラム`,`最常读取`],unknownColumns:[`Not all columns are known of {0} {query|queries}.`,`{0}件のクエリは参照カラムの一部が不明です。`,`有 {0} 次查询读取的字段不完全已知。`],causes:[`Problems and their causes`,`問題とその原因`,`问题及原因`],whyLate:[`Why is it late?`,`なぜ遅れている？`,`为什么延迟？`],whyWrong:[`Why is it wrong?`,`なぜ誤っている？`,`为什么有误？`],suspects:[`Suspects`,`考えられる原因`,`可能的原因`],examined:[`among {0} {node|nodes} upstream`,`上流の{0}件から`,`共检查上游 {0} 个节点`],noSuspect:[`No failure, delay or change was found in {0} {node|nodes} upstream.`,`上流の{0}件に失敗・遅延・変更はありません。`,`上游 {0} 个节点中未发现失败、延迟或变更。`],hopsUp:[`{0} {hop|hops} up`,`{0}ホップ上流`,`上游 {0} 级`],consequences:[`{0} {consequence|consequences}`,`影響 {0} 件`,`{0} 个后果`],runs:[`Last runs`,`最近の実行`,`最近运行`],dueAt:[`Due {0}:`,`期限 {0}:`,`应于 {0} 完成：`],rowCount:[`{0} {row|rows}`,`{0} 行`,`{0} 行`],runLineage:[`Lineage of this run`,`この実行のリネージ`,`此次运行的血缘`],runInputs:[`Inputs`,`入力`,`输入`],runOutputs:[`Outputs`,`出力`,`输出`],runProducers:[`Runs that had written its inputs`,`入力を書き込んだ実行`,`写入其输入的运行`],runConsumers:[`Runs that have consumed its outputs`,`出力を使用した実行`,`使用其输出的运行`],ACTIVE:[`active`,`稼働中`,`活跃`],DORMANT:[`dormant`,`休止中`,`休眠`],ONE_OFF:[`one-off`,`単発`,`一次性`],ENDED:[`ended`,`終了`,`已结束`],dormantHint:[`This job is dormant: it has missed several of its usual runs.`,`このジョブは休止中です。通常の実行が数回行われていません。`,`此作业已休眠：它已错过多次例行运行。`],oneOffHint:[`This job is a one-off: it has run on only one occasion.`,`このジョブは単発で、一度しか実行されていません。`,`此作业是一次性的：它只运行过一次。`],endedHint:[`This job has ended.`,`このジョブは終了しました。`,`此作业已结束。`],successor:[`Its successor:`,`後継ジョブ:`,`后继作业：`],variants:[`Variants`,`バリアント`,`变体`],every:[`every {0}`,`{0} ごと`,`每 {0}`],everyDays:[`every {0} days`,`{0} 日ごと`,`每 {0} 天`],firstRunAt:[`first run {0}`,`初回実行 {0}`,`首次运行 {0}`],lastRunAt:[`last run {0}`,`最終実行 {0}`,`最近运行 {0}`],environment:[`Environment`,`環境`,`环境`],fadedLine:[`Faded: dormant or one-off`,`薄い表示: 休止中または単発`,`淡色：休眠或一次性`],fadedCard:[`In this picture, only flows that no longer run lead here ({0}).`,`この図では、実行されなくなったフローだけがここにつながります（{0}）。`,`在此图中，只有不再运行的数据流通向这里（{0}）。`],inactiveFolded:[`{0} data {store|stores} behind dormant or one-off flows. Show`,`休止中・単発のフローの先にデータ {0} 件。表示する`,`休眠或一次性数据流之后有 {0} 项数据。显示`],inactiveShown:[`{0} data {store|stores} behind dormant or one-off flows. Fold`,`休止中・単発のフローの先にデータ {0} 件。折りたたむ`,`休眠或一次性数据流之后有 {0} 项数据。折叠`],foreignShown:[`{0} data {store|stores} of other environments. Leave out`,`他の環境のデータ {0} 件。除外する`,`其他环境的数据 {0} 项。排除`],foreignHidden:[`{0} data {store|stores} of other environments left out. Show`,`他の環境のデータ {0} 件を除外中。表示する`,`已排除其他环境的数据 {0} 项。显示`],inactiveAffected:[`Only through dormant or one-off flows`,`休止中・単発のフロー経由のみ`,`仅经由休眠或一次性数据流`],nothingActiveAffected:[`Nothing that still runs is affected.`,`稼働中のものへの影響はありません。`,`仍在运行的内容均不受影响。`],skippedTask:[`Skipped: {0} {1}`,`スキップ: {0} {1}`,`已跳过：{0} {1}`],runNone:[`None known`,`確認できません`,`未发现`],runReplaced:[`written again {0}`,`{0} に再書き込み`,`已于 {0} 重写`],runByPartition:[`same partition`,`同じパーティション`,`同一分区`],runByTime:[`inferred from times`,`時刻から推定`,`根据时间推断`],runByOverlap:[`the writer had not completed`,`書き込み側は未完了`,`写入方当时尚未完成`],runByJob:[`from the job’s lineage`,`ジョブのリネージから推定`,`根据作业血缘推断`],testsPassed:[`{1} of {0} {test|tests} passed when they last ran.`,`前回はテスト{0}件中{1}件が成功しました。`,`最近一次 {0} 个测试中 {1} 个通过。`],deadlines:[`Deadlines`,`期限`,`截止时间`],noDeadlines:[`Nothing has a deadline yet. Select a table or a task, and open “Deadlines” beside the picture.`,`期限はまだありません。テーブルかタスクを選び、図の横の「期限」を開いてください。`,`尚无截止时间。请选择表或任务，然后打开图旁的“截止时间”。`],notNeeded:[`No deadline needs it.`,`これを必要とする期限はありません。`,`没有依赖它的截止时间。`],markCore:[`Mark as core`,`重要に設定`,`标记为核心`],timeZone:[`Time zone`,`タイムゾーン`,`时区`],criticalPath:[`Critical path`,`クリティカルパス`,`关键路径`],timeSpan:[`{0}–{1}`,`{0}〜{1}`,`{0}–{1}`],runAgain:[`again {0}–{1}`,`再実行 {0}〜{1}`,`重跑 {0}–{1}`],latestBy:[`needed by {0}`,`{0} までに必要`,`最晚 {0}`],timelineHint:[`The critical path. Dashed bars are predicted, a diamond is the latest finish, the red line the deadline, the dotted one now.`,`クリティカルパス。破線のバーは予測、ひし形は最遅完了時刻、赤線は期限、点線は現在です。`,`关键路径。虚线条为预测，菱形为最晚完成时间，红线为截止时间，点线为当前时间。`],silentTasks:[`{0} {task reports|tasks report} no runs, such as {1}. No time is counted for that.`,`{1} など{0}件のタスクは実行を報告しないため、所要時間は0とみなします。`,`{1} 等 {0} 个任务未上报运行，按不耗时计算。`],asked:[`Asked to finish by`,`求められる完了時刻`,`要求完成时间`],signature:[`Signature`,`承諾`,`签署`],signFor:[`Sign for {0}`,`{0} として承諾`,`代表 {0} 签署`],signedBy:[`Signed by {0}`,`{0} が承諾`,`{0} 已签署`],signedLess:[`More is asked than {0} has signed.`,`{0} が承諾した内容より厳しくなっています。`,`当前要求超出了 {0} 签署的内容。`],watch:[`Watch`,`ウォッチ`,`关注`],unwatch:[`Stop`,`解除`,`取消`],watched:[`{0} gets messages about it.`,`{0} に通知します。`,`通知 {0}。`],watchedUpstream:[`{0} gets messages about it and what is upstream.`,`上流も含めて {0} に通知します。`,`连同上游一起通知 {0}。`],alsoUpstream:[`and everything upstream`,`上流も含む`,`包括所有上游`],receiver:[`Receiver`,`通知先`,`接收方`],noReceivers:[`No receiver of messages is configured. Add one to the settings of the server, and restart it:`,`メッセージの宛先が設定されていません。サーバーの設定に追加して再起動してください：`,`尚未配置消息接收方。请在服务器设置中添加并重启：`],tryWatching:[`See what would have been sent in the last week:`,`過去 1 週間に送られたはずの内容を確認：`,`查看过去一周本会发送的消息：`],affectedTotal:[`{0} affected: {1} breaking, {2} only changing`,`影響 {0} 件：破損 {1} 件、変化のみ {2} 件`,`共 {0} 个受影响：{1} 个中断，{2} 个仅变化`],starterHint:[`Rules can give the tag {0} to columns that are named like personal data. It then follows their values.`,`個人データらしい名前のカラムに、ルールでタグ {0} を付けられます。タグは値の流れをたどります。`,`规则可为名称像个人数据的字段加上标签 {0}，标签随后会跟随数据流动。`],starterPreview:[`Show what they would tag`,`対象を確認する`,`预览将被标记的字段`],starterMatches:[`They would tag {0} {column|columns}.`,`{0} 件のカラムが対象です。`,`将标记 {0} 个字段。`],starterApply:[`Set these rules`,`このルールを設定`,`启用这些规则`],tag:[`Tag`,`タグ`,`标签`],"DECLARE TAG":[`Add a tag`,`タグを追加`,`添加标签`],"REMOVE TAG":[`Make an exception from a tag`,`タグの例外にする`,`设为标签的例外`],tagHint:[`As name or name=value. It follows the data downstream.`,`name または name=value の形で入力します。タグはデータとともに下流へ伝わります。`,`格式为 name 或 name=value。标签会随数据传播到下游。`],exceptionHint:[`The tag no longer applies here, and is not passed on.`,`タグはここでは適用されなくなり、下流にも伝わりません。`,`该标签在此不再适用，也不再向下游传播。`],declaredTag:[`Tag {0}`,`タグ {0}`,`标签 {0}`],tagException:[`Exception from the tag {0}`,`タグ {0} の例外`,`标签 {0} 的例外`],tagPath:[`The path of {0}`,`{0} の経路`,`{0} 的路径`],possible:[`possible`,`可能性あり`,`可能`],possiblySensitive:[`Possibly sensitive`,`機密の可能性あり`,`可能敏感`],flagFlow:[`Flag a wrong or missing flow`,`フローの誤り・欠落を報告`,`反馈错误或缺失的数据流`],flagKind:[`Problem`,`問題`,`问题`],"flag WRONG":[`A flow into this is wrong`,`ここへのフローが誤っている`,`流入的数据流有误`],"flag MISSING":[`A flow into this is missing`,`ここへのフローが欠けている`,`缺少流入的数据流`],"flagged WRONG":[`The flow from {0} is wrong`,`{0} からのフローが誤っている`,`来自 {0} 的数据流有误`],"flagged MISSING":[`A flow from {0} is missing`,`{0} からのフローが欠けている`,`缺少来自 {0} 的数据流`],flowSourceIfKnown:[`From (if you know)`,`フロー元（わかる場合）`,`来源（如已知）`],sendFlag:[`Send`,`送信`,`提交`],flagSent:[`Flagged. The lineage changes if an editor accepts.`,`報告しました。編集者が承認するとリネージに反映されます。`,`已提交。编辑者接受后血缘才会改变。`],openFlags:[`Flagged by readers`,`閲覧者からの報告`,`读者的反馈`],accept:[`Accept`,`承認`,`接受`],reject:[`Reject`,`却下`,`驳回`],"accept WRONG":[`Removes the flow`,`フローを削除します`,`将移除该数据流`],"accept MISSING":[`Adds the flow`,`フローを追加します`,`将添加该数据流`],acceptOnly:[`Closes the flag. It names no source, so add the flow yourself.`,`報告を閉じます。フロー元の指定がないため、フローは手動で追加してください。`,`将关闭该反馈。其中未指明来源，请自行添加数据流。`],restricted:[`Restricted`,`閲覧制限`,`受限`],restrictedHint:[`This has a tag that you may not see. Only its place in the lineage is shown.`,`閲覧権限のないタグが付いているため、リネージ上の位置だけを表示しています。`,`它带有您无权查看的标签，因此仅显示其在血缘中的位置。`],withheld:[`Not shown, since it may reveal restricted data`,`閲覧制限のあるデータに関わるため非表示`,`可能涉及受限数据，不予显示`],forbidden:[`You do not have permission for this.`,`この操作の権限がありません。`,`您没有执行此操作的权限。`],otherToken:[`Use another token`,`別のトークンを使う`,`使用其他令牌`],reports:[`Reports`,`レポート`,`报告`],"report security":[`Security`,`セキュリティ`,`安全`],"report drift":[`Drift`,`ドリフト`,`漂移`],"report connections":[`Connections`,`接続`,`连接`],"report quality":[`Quality`,`品質`,`质量`],"report heat":[`Heat`,`重要度`,`热度`],"report cost":[`Cost`,`コスト`,`成本`],"report unused":[`Unused`,`未使用`,`未使用`],"report layers":[`Layers`,`レイヤー`,`分层`],"question security":[`Where does personal data end up?`,`個人データはどこへ流れる？`,`个人数据流向了哪里？`],"question drift":[`Do the repository, the database and the runs agree?`,`リポジトリ・データベース・実行は一致している？`,`代码库、数据库与运行是否一致？`],"question connections":[`Which sources do not meet?`,`つながっていないソースは？`,`哪些来源没有对上？`],"question quality":[`Can I trust this lineage?`,`このリネージは信頼できる？`,`血缘可信吗？`],"question heat":[`What does the most depend on?`,`最も依存されているのは？`,`什么被依赖得最多？`],"question cost":[`What does each table and task cost?`,`テーブルやタスクのコストは？`,`各表和任务的成本是多少？`],"question unused":[`What can be switched off?`,`止められるものは？`,`哪些可以下线？`],"question layers":[`Where does the warehouse break its layers?`,`レイヤー構成に反する箇所は？`,`哪里违反了数仓分层？`],noReport:[`This server has no such report.`,`このサーバーにそのレポートはありません。`,`此服务器没有该报告。`],computing:[`Still computing. The report appears here when it is ready.`,`計算中です。完了するとここに表示されます。`,`仍在计算，完成后将显示在此处。`],computingNewer:[`a newer result is being computed`,`新しい結果を計算中`,`正在计算新结果`],reportAge:[`as of {0} ({1} old)`,`{0} 時点（{1} 前）`,`截至 {0}（{1} 前）`],findings:[`{0} {finding|findings}`,`指摘 {0} 件`,`{0} 个问题`],omittedRows:[`{0} more {row is|rows are} not listed.`,`ほか {0} 行は表示されていません。`,`另有 {0} 行未列出。`],incompleteReport:[`This report is incomplete: a missing row proves nothing.`,`このレポートは不完全です。行がなくても問題がないとは限りません。`,`此报告不完整：未列出不代表没有问题。`],onlyOwner:[`Only the rows of this owner`,`この所有者の行だけを表示`,`仅显示该负责人的行`],allResults:[`Show as a list (Shift+Enter)`,`一覧で表示（Shift+Enter）`,`以列表显示（Shift+Enter）`],searchResults:[`Search results`,`検索結果`,`搜索结果`],words:[`Words`,`キーワード`,`关键词`],matches:[`{0} {match|matches}`,`{0} 件`,`{0} 个结果`],atLeastMatches:[`At least {0} {match|matches}`,`{0} 件以上`,`至少 {0} 个结果`],onlyProblems:[`Only with problems`,`問題のあるもののみ`,`仅显示有问题的`],checkedFirst:[`Only the first {0} matches were checked for problems.`,`問題を確認したのは最初の {0} 件だけです。`,`仅检查了前 {0} 个结果是否有问题。`],narrowDown:[`There are more than a list can show. A search narrows them down.`,`一覧に表示しきれません。検索で絞り込んでください。`,`数量超出列表上限，请用搜索缩小范围。`],showMore:[`Show more`,`さらに表示`,`显示更多`],showAll:[`Read all`,`すべて読む`,`展开全部`],showLess:[`Fold`,`折りたたむ`,`收起`],browse:[`Browse`,`一覧`,`浏览`],"tree DATASTORE":[`Data`,`データ`,`数据`],"tree PROCESS":[`Jobs`,`ジョブ`,`作业`],skipTree:[`Skip the tree`,`ツリーをスキップ`,`跳过目录树`],emptyFolder:[`There is nothing here.`,`ここには何もありません。`,`这里没有内容。`],job:[`job`,`ジョブ`,`作业`],columnCount:[`{0} {column|columns}`,`{0} カラム`,`{0} 个字段`],openPage:[`Open its page`,`ページを開く`,`打开详情页`],lineage:[`Lineage`,`リネージ`,`血缘`],actions:[`Actions`,`操作`,`操作`],lastWritten:[`Last written`,`最終書き込み`,`最近写入`],due:[`Due`,`期限`,`应到时间`],link:[`Link`,`リンク`,`链接`],type:[`Type`,`型`,`类型`],filterColumns:[`Filter the columns`,`カラムを絞り込む`,`筛选字段`],tests:[`Tests`,`テスト`,`测试`],testsOfTable:[`Tests of the table:`,`テーブルのテスト：`,`表级测试：`],"test passed":[`passed`,`成功`,`通过`],"test failed":[`failed`,`失敗`,`未通过`],"test unknown":[`no result is known`,`結果は不明`,`结果未知`],whatBreaks:[`What breaks?`,`何が壊れる？`,`会影响什么？`],noSql:[`No SQL is known of this job.`,`このジョブの SQL は不明です。`,`此作业没有已知的 SQL。`],inputsAndReaders:[`Inputs and readers`,`入力と利用先`,`输入与使用方`],readsAndWrites:[`Reads and writes`,`読み書き`,`读写`],madeOf:[`Made from`,`入力`,`来源`],feeds:[`Flows into`,`出力先`,`流向`],runsTab:[`Runs`,`実行`,`运行`],history:[`History`,`履歴`,`历史`],compareDays:[`Compare with {0} {day|days} ago`,`{0} 日前と比較`,`与 {0} 天前比较`],changesUpstream:[`New SQL and schemas, here and upstream, in {0} days`,`過去 {0} 日間の SQL とスキーマの変更（ここと上流）`,`近 {0} 天此处及上游的 SQL 与表结构变更`],moreChanges:[`There may be more changes than are listed.`,`表示されていない変更がある可能性があります。`,`可能还有未列出的变更。`],noneKnown:[`None is known.`,`確認されていません。`,`没有已知的。`],incidents:[`Incidents`,`インシデント`,`故障`],wrongNow:[`What is wrong now?`,`いま何が問題？`,`现在有什么问题？`],noIncident:[`Nothing fails or is late.`,`失敗も遅延もありません。`,`没有失败或延迟。`],noIncidentKnown:[`No incident is known, but not everything could be checked.`,`既知のインシデントはありませんが、すべては確認できていません。`,`没有已知故障，但未能检查全部内容。`],lasting:[`For {0}`,`{0} 継続中`,`已持续 {0}`],endangers:[`Endangers`,`影響を受ける期限`,`危及`],heldUpBy:[`Held up by`,`遅延の原因：`,`受阻于`],options:[`Options`,`オプション`,`选项`]},co={FAILED_RUN:[`実行失敗`,`运行失败`],MISSING_RUN:[`未完了の実行`,`运行缺失`],LATE_PARTITION:[`パーティション遅延`,`分区延迟`],FAILED_TEST:[`テスト失敗`,`测试失败`],ROW_DROP:[`行数の急減`,`行数骤降`],CHANGED_SQL:[`SQLの変更`,`SQL 变更`],CHANGED_SCHEMA:[`スキーマの変更`,`结构变更`],SAFE:[`順調`,`安全`],AT_RISK:[`危険`,`有风险`],MISSED:[`超過`,`已超时`],WAITING:[`待機中`,`等待中`],DONE:[`完了`,`已完成`],FAILED:[`失敗`,`失败`],STALE:[`再実行が必要`,`需重跑`],TABLE:[`テーブル`,`表`],VIEW:[`ビュー`,`视图`],MATERIALIZED_VIEW:[`マテリアライズドビュー`,`物化视图`],COLUMN:[`カラム`,`字段`],TOPIC:[`トピック`,`主题`],STREAM:[`ストリーム`,`流`],KEY_VALUE:[`キーバリュー`,`键值存储`],FILE:[`ファイル`,`文件`],ENDPOINT:[`エンドポイント`,`接口`],PAGE:[`ページ`,`页面`],EVENT:[`イベント`,`事件`],DASHBOARD:[`ダッシュボード`,`仪表板`],CHART:[`チャート`,`图表`],REPORT:[`レポート`,`报表`],METRIC:[`指標`,`指标`],MODEL:[`モデル`,`模型`],SERVICE:[`サービス`,`服务`],APPLICATION:[`アプリケーション`,`应用`],SYNC:[`同期`,`同步`],SCRIPT:[`スクリプト`,`脚本`],QUERY:[`クエリ`,`查询`],UNKNOWN:[`不明`,`未知`],IDENTITY:[`そのまま`,`直接复制`],TRANSFORMATION:[`変換`,`转换`],AGGREGATION:[`集計`,`聚合`],JOIN:[`結合`,`关联`],FILTER:[`フィルター`,`过滤`],GROUP_BY:[`グループ化`,`分组`],SORT:[`並べ替え`,`排序`],WINDOW:[`ウィンドウ`,`窗口`],SCAN:[`読み取り`,`扫描`],PROJECT:[`射影`,`投影`],AGGREGATE:[`集計`,`聚合`],WRITE:[`書き込み`,`写入`],SET:[`集合演算`,`集合运算`],CONDITIONAL:[`条件`,`条件`],OTHER:[`その他`,`其他`],START:[`開始`,`已开始`],RUNNING:[`実行中`,`运行中`],COMPLETE:[`完了`,`已完成`],FAIL:[`失敗`,`失败`],ABORT:[`中止`,`已中止`],LIMIT:[`件数の上限`,`数量上限`],DEADLINE:[`時間切れ`,`超时`],EDGES:[`線の数の上限`,`连线数量上限`]},lo={en:`English`,ja:`日本語`,zh:`中文`},uo=[(()=>{try{return localStorage.getItem(`language`)}catch{return null}})()??``,...navigator.languages].map(e=>e.slice(0,2)).find(e=>e in lo)??`en`;document.documentElement.lang=uo;var fo=Object.keys(lo).indexOf(uo);function P(e,...t){return so[e][fo].replace(/\{([a-z ]+)\|([a-z ]+)\}/g,t[0]===1?`$1`:`$2`).replace(/\{(\d)\}/g,(e,n)=>{let r=t[Number(n)];return typeof r==`number`?r.toLocaleString(uo):r??``})}var po=e=>co[e]?.[fo-1]??e.toLowerCase().replaceAll(`_`,` `),mo=e=>new Date(e).toLocaleString(uo,{month:`short`,day:`numeric`,hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`,...e.slice(0,4)!==String(new Date().getFullYear())&&{year:`numeric`}}),ho=mo,go=({activity:e,lastRunAt:t})=>P(e)+(t?` · ${P(`lastRunAt`,mo(t))}`:``),_o=e=>new Date(e).toLocaleTimeString(uo,{hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`}),vo=Intl.DateTimeFormat().resolvedOptions().timeZone,yo={get:()=>sessionStorage.getItem(`token`)??``,set:e=>sessionStorage.setItem(`token`,e)},bo=()=>yo.get()?{Authorization:`Bearer ${yo.get()}`}:{},xo=15,So=1/0,Co;async function wo(){let e=await fetch(`auth/session`,{headers:bo(),signal:AbortSignal.timeout(3e4)});if(!e.ok)throw Error(`HTTP ${e.status}`);let t=await e.json();return So=Date.now()+((t.expiresIn??1/0)-xo)*1e3,t}function To(){return Co??=(window.isSecureContext?navigator.locks.request(`session`,wo):wo()).finally(()=>Co=void 0)}var Eo=!0;async function es(){!Eo&&!Co&&Date.now()<So||(Eo=!1,await To().catch(()=>void 0))}var ts=new BroadcastChannel(`signed-out`);ts.onmessage=()=>location.reload();async function ns(){if(yo.get()){yo.set(``),location.reload();return}let e=await fetch(`auth/logout`,{method:`POST`});if(!e.ok)throw Error(`HTTP ${e.status}`);let{next:t}=await e.json();ts.postMessage(null),location.assign(t)}var rs=class extends Error{code;constructor(e,t){super(t),this.code=e}},F=class extends String{__apiType;value;__meta__;constructor(e,t){super(e),this.value=e,this.__meta__=t}toString(){return this.value}};new F(`
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
    `,{fragmentName:`TagMark`}),new F(`
    fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}`,{fragmentName:`NodeSummary`}),new F(`
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`Listed`}),new F(`
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
    `,{fragmentName:`ReportedSource`}),new F(`
    fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}`,{fragmentName:`Reporters`}),new F(`
    fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
    `,{fragmentName:`PathNode`}),new F(`
    fragment ReportValue on ReportValue {
  text
  number
  estimated
}
    `,{fragmentName:`ReportValue`}),new F(`
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}
    `,{fragmentName:`Problem`}),new F(`
    fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
    `,{fragmentName:`RunData`}),new F(`
    fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}
    `,{fragmentName:`LinkedRun`}),new F(`
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
    `,{fragmentName:`PlanOperator`}),new F(`
    fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`NodeDetails`}),new F(`
    fragment DashboardSummary on DataStore {
  id
  name
  kind
  owners
  url
}
    `,{fragmentName:`DashboardSummary`}),new F(`
    fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
    `,{fragmentName:`Distances`}),new F(`
    fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        id
      }
    }
  }
  complete
  doubts {
    kind
    message
    remedy
  }
  hidden {
    temporary
  }
}
    `,{fragmentName:`Hop`});var is=new F(`
    query Branches($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        __typename
        id
        region
        ... on DataStore {
          storeKind: kind
        }
      }
    }
    totalCount
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    `),as=new F(`
    query Folder($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    totalCount
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),os=new F(`
    query Results($text: String!, $kinds: [NodeKind!], $type: String, $owner: String, $tag: String, $region: String, $first: Int!) {
  search(
    query: $text
    kinds: $kinds
    type: $type
    owner: $owner
    tag: $tag
    region: $region
    first: $first
  ) {
    nodes {
      ...Listed
    }
    similar {
      ...Listed
    }
    totalCount
    indexing
    pageInfo {
      hasNextPage
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),ss=new F(`
    query Resolve($name: String!) {
  lineage(of: {name: $name}, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      id
    }
  }
}
    `),cs=new F(`
    query RegionNames {
  regions {
    name
  }
}
    `),ls=new F(`
    query Columns($of: NodeRef!) {
  node(of: $of) {
    ... on DataStore {
      tests {
        name
        kind
        column
      }
      columns(first: 10000) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}`),us=new F(`
    query TestResults($of: NodeRef!) {
  runs(of: $of, first: 1) {
    tests {
      name
      column
      passed
      warning
    }
    gaps {
      region
      reason
    }
  }
}
    `),ds=new F(`
    query Neighbours($of: NodeRef!) {
  lineage(of: $of, depth: 1, limit: 1000, filter: {showUnimportant: true}) {
    nodes {
      upstream
      downstream
      node {
        ...Listed
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),fs=new F(`
    query History($of: NodeRef!, $since: DateTime) {
  rootCause(of: $of, symptom: WRONG, since: $since, first: 100) {
    suspects {
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}`),ps=new F(`
    query Incidents($first: Int!) {
  incidents(first: $first) {
    nodes {
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
      deadlines {
        name
        priority
        state
        reason
        node {
          id
          name
        }
      }
    }
    totalCount
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}`),ms=new F(`
    query ProblemsOf($of: [ID!]!, $withDoubts: Boolean!) {
  health(of: $of) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    doubts @include(if: $withDoubts) {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}`),hs=new F(`
    query Dependents($of: NodeRef!) {
  lineage(of: $of, direction: DOWNSTREAM, depth: 100, limit: 500) {
    nodes {
      node {
        __typename
        id
        name
      }
    }
    complete
  }
}
    `),gs=new F(`
    query Computation($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 100
    limit: 500
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
            producers {
              id
              name
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      sources {
        expression
        kinds
        process {
          id
          name
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),_s=new F(`
    query PlanOfSql($sql: String!, $dialect: String!) {
  analyzeSql(sql: $sql, dialect: $dialect) {
    timedOut
    targets {
      plan {
        ...PlanOperator
      }
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}`),vs=new F(`
    query InputsOfColumn($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        id
        name
        ... on Column {
          path
        }
      }
    }
    edges {
      from
      to
      sources {
        process {
          id
        }
        operators {
          kind
          snippet
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),ys=new F(`
    query Inputs($of: NodeRef!, $granularity: Granularity!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        ...NodeSummary
      }
    }
    edges {
      from
      to
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),bs=new F(`
    mutation Declare($change: DeclarationInput!) {
  declare(changes: [$change]) {
    position
  }
}
    `),xs=new F(`
    query ReportedBy($of: NodeRef!) {
  node(of: $of) {
    ...Reporters
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}`),Ss=new F(`
    query ReportList {
  reports {
    name
    title
    description
    options {
      name
      description
      default
      choices
    }
  }
}
    `),Cs=new F(`
    query Report($name: String!, $options: [ReportOptionInput!]!, $kinds: [String!], $owner: String, $tag: String, $sort: String, $descending: Boolean!, $first: Int!) {
  report(
    name: $name
    options: $options
    kinds: $kinds
    owner: $owner
    tag: $tag
    sort: $sort
    descending: $descending
    first: $first
  ) {
    ready
    computing
    time
    ageSeconds
    summary {
      label
      type
      value {
        ...ReportValue
      }
    }
    notes
    kinds {
      name
      description
      finding
    }
    columns {
      key
      title
      type
    }
    rows {
      kind
      name
      namespace
      reason
      node {
        ...PathNode
        owners
      }
      path {
        ...PathNode
      }
      cells {
        ...ReportValue
      }
    }
    totalCount
    omittedCount
    findingCount
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
fragment ReportValue on ReportValue {
  text
  number
  estimated
}`),ws=new F(`
    query TagSettings {
  tagSettings {
    levels
    definitions {
      name
    }
  }
}
    `),Ts=new F(`
    query TagPaths($of: NodeRef!, $tag: String) {
  tagged(of: $of, tag: $tag, first: 1000) {
    places {
      node {
        id
      }
      path {
        ...PathNode
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}`),Es=new F(`
    query AwaitTags($of: NodeRef!) {
  tagged(of: $of, first: 1) {
    complete
  }
}
    `),ec=new F(`
    query Flags($of: NodeRef!) {
  flowFlags(of: $of) {
    number
    kind
    from {
      name
    }
    fromColumn
    toColumn
    why
    who
    at
  }
}
    `),tc=new F(`
    mutation FlagFlow($kind: FlowFlagKind!, $from: NodeRef, $to: NodeRef!, $why: String) {
  flagFlow(kind: $kind, from: $from, to: $to, why: $why) {
    version
  }
}
    `),nc=new F(`
    mutation ResolveFlag($number: Int!, $accept: Boolean!) {
  resolveFlag(number: $number, accept: $accept) {
    version
  }
}
    `),rc=new F(`
    query StarterRules {
  tagSettings {
    starterRules {
      name
      tag
      value
      column
      except
      type
      description
    }
  }
}
    `),ic=new F(`
    query StarterPreview($rules: [TagRuleInput!]!) {
  tagRuleDryRun(rules: $rules, first: 1000) {
    matches {
      rule
      node {
        id
        name
        ... on Column {
          path
        }
      }
    }
    totalCount
    complete
    gaps {
      region
      reason
    }
  }
}
    `),ac=new F(`
    mutation SetStarterRules($tag: String!, $level: String, $rules: [TagRuleInput!]!) {
  defineTag(name: $tag, level: $level, why: "personal data") {
    changed
  }
  setTagRules(rules: $rules) {
    changed
  }
}
    `),oc=new F(`
    query Health($of: [ID!]!, $at: DateTime) {
  health(of: $of, at: $at) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}`),sc=new F(`
    query RootCause($of: NodeRef!, $symptom: Symptom, $at: DateTime) {
  rootCause(of: $of, symptom: $symptom, at: $at, first: 5) {
    suspects {
      cause {
        ...Problem
      }
      why
      hops
      path {
        __typename
        id
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    examined
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}`),cc=new F(`
    query Runs($of: NodeRef!, $at: DateTime) {
  runs(of: $of, at: $at, first: 7) {
    due {
      time
      why
    }
    runs {
      runId
      state
      startedAt
      endedAt
      error
      rows
    }
    writes {
      time
      partitions
      rows
    }
    tests {
      passed
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    `),lc=new F(`
    query DeadlineList($through: NodeRef, $at: DateTime) {
  deadlines(through: $through, at: $at) {
    deadlines {
      name
      priority
      state
      reason
      node {
        id
        name
      }
    }
    totalCount
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    `),uc=new F(`
    query Deadline($name: String!) {
  deadlines(name: $name) {
    deadlines {
      name
      why
      timeZone
      due
      node {
        id
      }
      blame {
        process {
          id
          name
          owners
        }
        error
      }
      criticalPath {
        process {
          id
          name
        }
        state
        error
        start
        finish
        latestFinish
      }
      silent {
        name
      }
      failedTests {
        ...Problem
      }
      owners {
        name
        signed
        signedBy
        tasks {
          process {
            id
            name
          }
          latestFinish
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence
  node {
    __typename
    id
    name
    owners
  }
}`),dc=new F(`
    mutation SignDeadline($name: String!, $owner: String!) {
  signDeadline(name: $name, owner: $owner) {
    version
  }
}
    `),fc=new F(`
    mutation SetDeadline($name: String!, $of: NodeRef!, $at: String, $timeZone: String!, $priority: String!) {
  setDeadline(
    name: $name
    of: $of
    at: $at
    timeZone: $timeZone
    priority: $priority
  ) {
    version
  }
}
    `),pc=new F(`
    query Watches($of: NodeRef!) {
  notificationRules(of: $of) {
    name
    receiver
    upstream
  }
  notificationReceivers {
    name
  }
}
    `),mc=new F(`
    mutation Watch($rule: NotificationRuleInput!) {
  setNotificationRule(rule: $rule) {
    version
  }
}
    `),hc=new F(`
    mutation Unwatch($name: String!) {
  removeNotificationRule(name: $name) {
    version
  }
}
    `),gc=new F(`
    query RunLineage($of: NodeRef!, $runId: String!) {
  runLineage(of: $of, runId: $runId, limit: 100) {
    run {
      inputs {
        ...RunData
      }
      outputs {
        ...RunData
      }
    }
    producers {
      writer {
        ...LinkedRun
      }
      through {
        ...RunData
      }
      evidence
    }
    consumers {
      reader {
        ...LinkedRun
        outputs {
          ...RunData
        }
      }
      evidence
    }
    complete
    truncated {
      reason
    }
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}`),_c=new F(`
    query JobActivity($of: NodeRef!) {
  node(of: $of) {
    __typename
    ... on Process {
      activity
      successor {
        id
        name
      }
      variants {
        reads {
          id
          name
        }
        writes {
          id
          name
        }
        firstSeen
        lastSeen
        intervalSeconds
        activity
      }
    }
  }
}
    `),vc=new F(`
    query Affected($of: NodeRef!, $change: ImpactChange!, $to: String, $dependencies: [DependencyKind!], $scope: [RowCondition!], $asOf: DateTime) {
  impact(
    of: $of
    change: $change
    to: $to
    dependencies: $dependencies
    scope: $scope
    asOf: $asOf
    limit: 10000
  ) {
    root {
      ...NodeSummary
    }
    affected {
      node {
        ...NodeSummary
      }
      effect
      activity
      lastRunAt
      reason
      doubt
      distance
      priority
      process {
        name
        owners
      }
      columns {
        path
      }
      usage {
        reads
      }
    }
    owners {
      owner
      breaks
      changes
      nodes
    }
    excluded {
      from {
        name
      }
      to {
        name
      }
      reason
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),yc=new F(`
    query Backfill($of: NodeRef!, $from: String, $to: String, $dependencies: [DependencyKind!]) {
  backfill(of: [$of], from: $from, to: $to, dependencies: $dependencies) {
    skipped {
      task {
        id
        name
      }
      reason
    }
    steps {
      wave
      task {
        id
        name
      }
      runs {
        from
        to
      }
      sequential
      reason
      unknownWindow
      doubt
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    `),bc=new F(`
    query Search($text: String!, $tag: String, $owner: String, $type: String, $region: String) {
  search(
    query: $text
    tag: $tag
    owner: $owner
    type: $type
    region: $region
    first: 20
  ) {
    nodes {
      ...NodeSummary
    }
    similar {
      ...NodeSummary
    }
    indexing
    pageInfo {
      hasNextPage
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),xc=new F(`
    query SearchColumns($text: String!, $tag: String, $owner: String, $type: String, $region: String) {
  search(
    query: $text
    kinds: [DATASTORE]
    tag: $tag
    owner: $owner
    type: $type
    region: $region
    first: 20
  ) {
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 1000) {
          nodes {
            id
            path
          }
        }
      }
    }
    pageInfo {
      hasNextPage
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Sc=new F(`
    query Find($of: NodeRef!) {
  node(of: $of) {
    ...NodeSummary
    ... on Column {
      dataStore {
        id
      }
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Cc=new F(`
    query Lineage($of: NodeRef!, $direction: Direction!, $depth: Int!, $limit: Int!, $asOf: DateTime, $unimportant: Boolean!) {
  lineage(
    of: $of
    direction: $direction
    depth: $depth
    limit: $limit
    asOf: $asOf
    filter: {showUnimportant: $unimportant}
  ) {
    root {
      id
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on DataStore {
          columns(first: 200) {
            totalCount
            nodes {
              id
              path
              type
              restricted
              tags {
                ...TagMark
              }
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      crossRegion
      viaGlobal
      sources {
        origin
        provisional
        process {
          id
          name
          processKind: kind
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
      after
    }
    gaps {
      region
      reason
    }
    hidden {
      temporary
      unimportant
      filtered
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),wc=new F(`
    query ColumnLineage($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!], $unimportant: Boolean!) {
  lineage(
    of: $of
    granularity: COLUMN
    depth: 100
    limit: 2000
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: $unimportant}
  ) {
    hidden {
      unimportant
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      sources {
        origin
        provisional
        expression
        process {
          id
          name
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Tc=new F(`
    query Overview($by: GroupBy!, $open: [ID!]!) {
  overview(by: $by, open: $open) {
    groups {
      id
      name
      region
      platform
      namespace
      path
      count
      open
    }
    dataStores {
      ...NodeSummary
    }
    flows {
      from
      to
      count
    }
    complete
    gaps {
      region
      reason
    }
  }
  regions {
    name
    healthy
    problem
    lagSeconds
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Ec=new F(`
    query RecentChanges {
  recentChanges(first: 40, meaningful: true) {
    changes {
      time
      kind
      others
      node {
        ...NodeSummary
        ... on Process {
          writes {
            name
            storeKind: kind
            restricted
          }
        }
      }
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),el=new F(`
    query Details($of: NodeRef!) {
  node(of: $of) {
    ...NodeDetails
    ... on DataStore {
      columns(first: 1000) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}`),tl=new F(`
    query SqlOfColumn($of: NodeRef!, $depth: Int!, $limit: Int!) {
  sqlChain(of: $of, depth: $depth, limit: $limit) {
    steps {
      process {
        id
        name
      }
      dataStore {
        id
      }
      column
      sql
      formulas {
        name
        expression
      }
      dialect
      assumes
      distance
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),nl=new F(`
    query Upstream($of: NodeRef!, $granularity: Granularity!, $asOf: DateTime, $unimportant: Boolean!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1000
    limit: 10000
    asOf: $asOf
    filter: {showUnimportant: $unimportant}
  ) {
    hidden {
      unimportant
    }
    root {
      ...NodeSummary
    }
    nodes {
      distance
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            storeKind: kind
          }
        }
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),rl=new F(`
    query Paths($from: NodeRef!, $to: NodeRef!, $asOf: DateTime) {
  paths(from: $from, to: $to, asOf: $asOf, maxDepth: 100, first: 20) {
    paths
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 200) {
          totalCount
          nodes {
            id
            path
            type
            restricted
            tags {
              ...TagMark
            }
          }
        }
      }
    }
    complete
    doubts {
      kind
      message
      remedy
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),il=new F(`
    query Dashboards($of: NodeRef!, $granularity: Granularity!, $asOf: DateTime, $unimportant: Boolean!) {
  lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: $granularity
    depth: 100
    limit: 1000
    asOf: $asOf
    filter: {dataStoreKinds: ["DASHBOARD"], showUnimportant: $unimportant}
  ) {
    nodes {
      node {
        __typename
        ...DashboardSummary
        ... on Column {
          id
          dataStore {
            ...DashboardSummary
          }
        }
      }
    }
    edges {
      sources {
        process {
          name
          tags {
            name
          }
        }
      }
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment DashboardSummary on DataStore {
  id
  name
  kind
  owners
  url
}`),al=new F(`
    query Usage($of: NodeRef!) {
  usage(of: $of) {
    from
    logged
    reads
    readsOfUnknownColumns
    users
    lastRead
    days {
      day
      reads
    }
    columns {
      path
      reads
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `);new F(`
    query SiteFolder($kind: NodeKind!, $path: [String!]!, $after: String) {
  browse(kind: $kind, path: $path, first: 1000, after: $after) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    pageInfo {
      hasNextPage
      endCursor
    }
    doubts {
      kind
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new F(`
    query SiteNode($of: NodeRef!) {
  columns: node(of: $of) {
    ... on DataStore {
      columns(first: 10000) {
        nodes {
          id
          path
          type
          description
          tags {
            ...TagMark
          }
        }
      }
    }
  }
  node(of: $of) {
    ...NodeDetails
    ...Reporters
    facets
    ... on DataStore {
      tests {
        name
        kind
        column
      }
    }
  }
  tablesUp: lineage(of: $of, direction: UPSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  tablesDown: lineage(of: $of, direction: DOWNSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  columnsUp: lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
  columnsDown: lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        id
      }
    }
  }
  complete
  doubts {
    kind
    message
    remedy
  }
  hidden {
    temporary
  }
}`);var ol=new F(`
    query Sources {
  regions {
    name
    sources {
      name
      kind
      pulled
      lastAttempt
      lastSuccess
      error
      items
      problemCount
      problems {
        where
        line
        reason
      }
    }
  }
}
    `),sl=new F(`
    query Facets($of: NodeRef!) {
  node(of: $of) {
    facets
  }
}
    `),cl=(e,t)=>({browse:e,folder:t.map(e=>encodeURIComponent(e)||`/`)}),ll=({folder:e})=>e.map(e=>{try{return e===`/`?``:decodeURIComponent(e)}catch{return e}}),ul=(e,t)=>t.every((t,n)=>e[n]===t);function dl({namespace:e,name:t},n=``){return[e,...(n||t).split(n||t.includes(`/`)?`/`:`.`).filter(Boolean).slice(0,-1)]}var fl=(e=[])=>e.some(e=>e.kind===`PENDING`)?5e3:6e4,pl=[`IDENTITY`,`TRANSFORMATION`,`AGGREGATION`,`CONDITIONAL`],ml=({kinds:e})=>e.filter(e=>pl.includes(e)).join()===`IDENTITY`,hl=(e,t)=>`${e} ${t}`;function gl(e,t){let n={nodes:new Map,edges:new Map,before:new Map,after:new Map,starts:new Set,temporary:0,unimportant:0},r=(e,t,n)=>{let r=e.get(t);r?r.add(n):e.set(t,new Set([n]))};for(let i of e){for(let{node:e,upstream:r,downstream:a}of i.nodes)n.nodes.set(e.id,e),i.root.id===t&&e.__typename===`DataStore`&&(r??a)===0&&n.starts.add(e.id);for(let e of i.edges)n.edges.set(hl(e.from,e.to),e),r(n.after,e.from,e.to),r(n.before,e.to,e.from);n.temporary=Math.max(n.temporary,i.hidden.temporary)}let[i=0,a=0,...o]=e.map(e=>e.hidden.unimportant);return n.unimportant=Math.max(i+a,...o),n}function _l(e,t){let n=(e,t)=>({from:e,to:t,kinds:[],coarse:!1,activity:`ACTIVE`,lastRunAt:null,crossRegion:!1,viaGlobal:null,sources:[]});return gl(e.map(e=>({root:{__typename:`DataStore`,id:t},nodes:e.nodes.map(e=>({node:e,upstream:e.id===t?0:null,downstream:null})),edges:e.paths.flatMap(e=>e.slice(1).map((t,r)=>n(e[r],t))),complete:e.complete,doubts:e.doubts,truncated:null,gaps:e.gaps,hidden:{temporary:0,unimportant:0,filtered:0}})),t)}var vl=e=>e.length>22,yl=e=>e.replace(/^[a-z0-9+-]+:\/\//i,``);function bl(e,t,n=1/0,r){let i=new Map(Array.from(t,e=>[e,0]));for(let[t,a]of i)if(a<n)for(let n of e.get(t)??[])i.has(n)||r&&!r(n)||i.set(n,a+1);return i}var xl=/^(.+) \((?:dashboard|chart|metric)(?: .+)?\)$/;function Sl(e){let t=xl.exec(e)?.[1];if(t)return[``,t];if(/[ {]/.test(e)||e.startsWith(`/`)&&e.split(`/`).length<3)return[``,e];let n=e.includes(`/`)?e.lastIndexOf(`/`):e.lastIndexOf(`.`);return n>0&&n<e.length-1?[e.slice(0,n+1),e.slice(n+1)]:[``,e]}function Cl(e){let[t,n]=Sl(e);return t.length>20?n:t+n}var wl=e=>e.__typename===`Column`&&!(e.restricted&&e.name===e.path)?`${e.name}#${e.path}`:e.name,Tl=e=>e.__typename===`DataStore`?e.storeKind:e.__typename===`Process`?e.processKind:`COLUMN`,El=e=>e&&e.__typename!==`Column`&&e.environment||``,eu=e=>e.restricted?`RESTRICTED`:Tl(e),tu=`[withheld]`,nu=/restricted-[0-9a-f]{16}(?:#restricted-[0-9a-f]{16})?/g,ru=new Set([`evidence`,`reason`,`doubt`]);function iu(e,t){return!e.includes(`restricted-`)&&!e.includes(tu)?JSON.parse(e):JSON.parse(e,(e,n)=>{if(typeof n!=`string`)return n;if(n===tu)return e===`name`||e===`who`?t.restricted:t.withheld;let r=n.replace(nu,t.restricted);return ru.has(e)?r.replaceAll(tu,t.withheld):r})}var au=e=>e instanceof rs&&e.code===`FORBIDDEN`,I=e=>e===P(`withheld`);async function L(e,t,n){await es();let r;try{r=await fetch(`graphql`,{method:`POST`,signal:n??null,headers:{"Content-Type":`application/json`,...bo()},body:JSON.stringify({query:e,variables:t})})}catch(e){throw n?.aborted?e:new rs(`OFFLINE`,P(`offline`))}let i={restricted:P(`restricted`),withheld:P(`withheld`)},a=await r.text().then(e=>iu(e.replace(su,`$1`).replace(oo,ou),i)).catch(()=>null),o=a?.errors?.[0];if(a?.data&&(!o||Object.values(a.data).some(e=>e!==null)))return{...a.data,...o&&{warning:o.message}};throw o?new rs(o.extensions?.code??`INTERNAL`,o.message):r.status===403?new rs(`FORBIDDEN`,`HTTP 403`):new rs(r.status===401?`UNAUTHENTICATED`:`OFFLINE`,`${P(`offline`)} (HTTP ${r.status})`)}var ou=e=>ao(e,Date.now(),(e,t)=>(t?mo:_o)(e.toISOString())),su=/("(?:id|from|to)":"[\w-]{22,32})@[^"]*/g,cu={OFFLINE:2,UNAVAILABLE:1,OVERLOADED:2,TIMEOUT:2},lu=new wt({defaultOptions:{queries:{staleTime:3e4,networkMode:`always`,retry:(e,t)=>t instanceof rs&&e<(cu[t.code]??0)}}}),uu=()=>void lu.cancelQueries().then(()=>lu.invalidateQueries());function R(e,t,n={}){let r=n.refresh??!1;return sn({queryKey:[String(e),t],queryFn:({signal:n})=>L(e,t,n),enabled:(n.enabled??!0)&&!0,refetchInterval:e=>typeof r==`function`?r(e.state.data):r,...n.retry===!1&&{retry:!1},...n.keep&&{placeholderData:_e}})}var du=Object.defineProperty,fu=(e,t)=>du(e,`name`,{value:t,configurable:!0});function pu(e,t){if(typeof e==`function`)return e(t);e!=null&&(e.current=t)}fu(pu,`setRef`);function mu(...e){return t=>{let n=!1,r=e.map(e=>{let r=pu(e,t);return!n&&typeof r==`function`&&(n=!0),r});if(n)return()=>{for(let t=0;t<r.length;t++){let n=r[t];typeof n==`function`?n():pu(e[t],null)}}}}fu(mu,`composeRefs`);function hu(...e){return f.useCallback(mu(...e),e)}fu(hu,`useComposedRefs`);var gu=Object.defineProperty,_u=(e,t)=>gu(e,`name`,{value:t,configurable:!0});_u(function(e){return!(!e||{}.toString.call(e)!==`[object Function]`)},`isFunction`);function vu(e){return typeof e==`object`&&!!e&&`then`in e}_u(vu,`isPromiseLike`);var yu=Object.defineProperty,bu=(e,t)=>yu(e,`name`,{value:t,configurable:!0}),xu=f.use,Su=Symbol.for(`react.lazy`);function Cu(e){return typeof e==`object`&&!!e&&`$$typeof`in e&&e.$$typeof===Su&&`_payload`in e&&vu(e._payload)}bu(Cu,`isLazyComponent`);function wu(e){let t=e;for(;Cu(t)&&typeof xu==`function`;)t=xu(t._payload);return t}bu(wu,`useUnwrappedLazy`);var Tu=Object.defineProperty,Eu=(e,t)=>Tu(e,`name`,{value:t,configurable:!0}),ed=f.use;function td(e){let t=f.forwardRef((t,n)=>{let{children:r,...i}=t,a=null,o=!1,s=[];r=wu(r),f.Children.forEach(r,e=>{if(od(e)){o=!0;let t=e,n=`child`in t.props?t.props.child:t.props.children;for(;Cu(n)&&typeof ed==`function`;)n=ed(n._payload);a=rd(t,n),s.push(a?.props?.children)}else s.push(e)}),a?a=f.cloneElement(a,void 0,s):!o&&f.Children.count(r)===1&&f.isValidElement(r)&&(a=r);let c=a?ad(a):void 0,l=hu(n,c);if(!a){if(r||r===0)throw Error(o?ld(e):cd(e));return r}let u=id(i,a.props??{});return a.type!==f.Fragment&&(u.ref=n?l:c),f.cloneElement(a,u)});return t.displayName=`${e}.Slot`,t}Eu(td,`createSlot`);var nd=Symbol.for(`radix.slottable`);Eu(function(e){let t=Eu(e=>`child`in e?e.children(e.child):e.children,`Slottable`);return t.displayName=`${e}.Slottable`,t.__radixId=nd,t},`createSlottable`);var rd=Eu((e,t)=>`child`in e.props?f.isValidElement(t)?f.cloneElement(t,void 0,e.props.children(t.props.children)):null:f.isValidElement(t)?t:null,`getSlottableElementFromSlottable`);function id(e,t){let n={...t};for(let r in t){let i=e[r],a=t[r];/^on[A-Z]/.test(r)?i&&a?n[r]=(...e)=>{let t=a(...e);return i(...e),t}:i&&(n[r]=i):r===`style`?n[r]={...i,...a}:r===`className`?n[r]=[i,a].filter(Boolean).join(` `):r===`aria-describedby`&&(n[r]=sd(a,i))}return{...e,...n}}Eu(id,`mergeProps`);function ad(e){let t=Object.getOwnPropertyDescriptor(e.props,`ref`)?.get,n=t&&`isReactWarning`in t&&t.isReactWarning;return n?e.ref:(t=Object.getOwnPropertyDescriptor(e,`ref`)?.get,(n=t&&`isReactWarning`in t&&t.isReactWarning)?e.props.ref:e.props.ref||e.ref)}Eu(ad,`getElementRef`);function od(e){return f.isValidElement(e)&&typeof e.type==`function`&&`__radixId`in e.type&&e.type.__radixId===nd}Eu(od,`isSlottable`);function sd(...e){let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of String(n).trim().split(/\s+/))e&&t.add(e);return t.size>0?Array.from(t).join(` `):void 0}Eu(sd,`concatAriaDescribedby`);var cd=Eu(e=>`${e} failed to slot onto its children. Expected a single React element child or \`Slottable\`.`,`createSlotError`),ld=Eu(e=>`${e} failed to slot onto its \`Slottable\`. Expected \`Slottable\` to receive a single React element child.`,`createSlottableError`),ud=l(eo(),1),dd=Object.defineProperty,fd=(e,t)=>dd(e,`name`,{value:t,configurable:!0}),pd=[`a`,`button`,`div`,`form`,`h2`,`h3`,`img`,`input`,`label`,`li`,`nav`,`ol`,`p`,`select`,`span`,`svg`,`ul`].reduce((e,t)=>{let n=td(`Primitive.${t}`),r=f.forwardRef((e,r)=>{let{asChild:i,...a}=e,o=i?n:t;return typeof window<`u`&&(window[Symbol.for(`radix-ui`)]=!0),v.jsx(o,{...a,ref:r})});return r.displayName=`Primitive.${t}`,{...e,[t]:r}},{});function md(e,t){e&&ud.flushSync(()=>e.dispatchEvent(t))}fd(md,`dispatchDiscreteCustomEvent`);var hd=Object.defineProperty,gd=(e,t)=>hd(e,`name`,{value:t,configurable:!0});gd(function(e,t){let n=f.createContext(t);n.displayName=e+`Context`;let r=gd(e=>{let{children:t,...r}=e,i=f.useMemo(()=>r,Object.values(r));return v.jsx(n.Provider,{value:i,children:t})},`Provider`);r.displayName=e+`Provider`;function i(r,i={}){let{optional:a=!1}=i,o=f.useContext(n);if(o)return o;if(t!==void 0)return t;if(!a)throw Error(`\`${r}\` must be used within \`${e}\``)}return gd(i,`useContext`),[r,i]},`createContext`);function _d(e,t=[]){let n=[];function r(t,r){let i=f.createContext(r);i.displayName=t+`Context`;let a=n.length;n=[...n,r];let o=gd(t=>{let{scope:n,children:r,...o}=t,s=n?.[e]?.[a]||i,c=f.useMemo(()=>o,Object.values(o));return v.jsx(s.Provider,{value:c,children:r})},`Provider`);o.displayName=t+`Provider`;function s(n,o,s={}){let{optional:c=!1}=s,l=o?.[e]?.[a]||i,u=f.useContext(l);if(u)return u;if(r!==void 0)return r;if(!c)throw Error(`\`${n}\` must be used within \`${t}\``)}return gd(s,`useContext`),[o,s]}gd(r,`createContext`);let i=gd(()=>{let t=n.map(e=>f.createContext(e));return gd(function(n){let r=n?.[e]||t;return f.useMemo(()=>({[`__scope${e}`]:{...n,[e]:r}}),[n,r])},`useScope`)},`createScope`);return i.scopeName=e,[r,vd(i,...t)]}gd(_d,`createContextScope`);function vd(...e){let t=e[0];if(e.length===1)return t;let n=gd(()=>{let n=e.map(e=>({useScope:e(),scopeName:e.scopeName}));return gd(function(e){let r=n.reduce((t,{useScope:n,scopeName:r})=>{let i=n(e)[`__scope${r}`];return{...t,...i}},{});return f.useMemo(()=>({[`__scope${t.scopeName}`]:r}),[r])},`useComposedScopes`)},`createScope`);return n.scopeName=t.scopeName,n}gd(vd,`composeContextScopes`);var yd=globalThis?.document?f.useLayoutEffect:()=>{},bd=Object.defineProperty,xd=(e,t)=>bd(e,`name`,{value:t,configurable:!0});function Sd(e){let t=e+`CollectionProvider`,[n,r]=_d(t),[i,a]=n(t,{collectionRef:{current:null},itemMap:new Map}),o=xd(e=>{let{scope:t,children:n}=e,r=f.useRef(null),a=f.useRef(new Map).current;return v.jsx(i,{scope:t,itemMap:a,collectionRef:r,children:n})},`CollectionProvider`);o.displayName=t;let s=e+`CollectionSlot`,c=td(s),l=f.forwardRef((e,t)=>{let{scope:n,children:r}=e,i=hu(t,a(s,n).collectionRef);return v.jsx(c,{ref:i,children:r})});l.displayName=s;let u=e+`CollectionItemSlot`,d=`data-radix-collection-item`,p=td(u),m=f.forwardRef((e,t)=>{let{scope:n,children:r,...i}=e,o=f.useRef(null),s=hu(t,o),c=a(u,n);return f.useEffect(()=>(c.itemMap.set(o,{ref:o,...i}),()=>void c.itemMap.delete(o))),v.jsx(p,{[d]:``,ref:s,children:r})});m.displayName=u;function h(t){let n=a(e+`CollectionConsumer`,t);return f.useCallback(()=>{let e=n.collectionRef.current;if(!e)return[];let t=Array.from(e.querySelectorAll(`[${d}]`));return Array.from(n.itemMap.values()).sort((e,n)=>t.indexOf(e.ref.current)-t.indexOf(n.ref.current))},[n.collectionRef,n.itemMap])}return xd(h,`useCollection`),[{Provider:o,Slot:l,ItemSlot:m},h,r]}xd(Sd,`createCollection`);var Cd=new WeakMap,wd=class e extends Map{static{xd(this,`OrderedDict`)}#e;constructor(e){super(e),this.#e=[...super.keys()],Cd.set(this,!0)}set(e,t){return Cd.get(this)&&!this.has(e)&&this.#e.push(e),super.set(e,t),this}insert(e,t,n){let r=this.has(t),i=r?this.size:this.size+1,a=ef(e),o=a>=0?Math.min(a,i-1):Math.max(i+a,0);if(r?this.#e.indexOf(t)===o:o===this.size)return this.set(t,n),this;let s=this.#e.filter(e=>e!==t);s.splice(o,0,t);let c=s.map(e=>[e,e===t?n:this.get(e)]);this.clear();for(let[e,t]of c)this.set(e,t);return this}with(t,n,r){let i=new e(this);return i.insert(t,n,r),i}before(e){let t=this.#e.indexOf(e)-1;if(!(t<0))return this.entryAt(t)}setBefore(e,t,n){let r=this.#e.indexOf(e);if(r===-1)return this;let i=this.#e.indexOf(t),a=i!==-1&&i<r?r-1:r;return this.insert(a,t,n)}after(e){let t=this.#e.indexOf(e);if((t=t===-1||t===this.size-1?-1:t+1)!==-1)return this.entryAt(t)}setAfter(e,t,n){let r=this.#e.indexOf(e);if(r===-1)return this;let i=this.#e.indexOf(t),a=i!==-1&&i<=r?r:r+1;return this.insert(a,t,n)}first(){return this.entryAt(0)}last(){return this.entryAt(-1)}clear(){return this.#e=[],super.clear()}delete(e){let t=super.delete(e);return t&&this.#e.splice(this.#e.indexOf(e),1),t}deleteAt(e){let t=this.keyAt(e);return t!==void 0&&this.delete(t)}at(e){let t=Td(this.#e,e);if(t!==void 0)return this.get(t)}entryAt(e){let t=Td(this.#e,e);if(t!==void 0)return[t,this.get(t)]}indexOf(e){return this.#e.indexOf(e)}keyAt(e){return Td(this.#e,e)}from(e,t){let n=this.indexOf(e);if(n===-1)return;let r=n+t;return r<0&&(r=0),r>=this.size&&(r=this.size-1),this.at(r)}keyFrom(e,t){let n=this.indexOf(e);if(n===-1)return;let r=n+t;return r<0&&(r=0),r>=this.size&&(r=this.size-1),this.keyAt(r)}find(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return r;n++}}findIndex(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return n;n++}return-1}filter(t,n){let r=[],i=0;for(let e of this)Reflect.apply(t,n,[e,i,this])&&r.push(e),i++;return new e(r)}map(t,n){let r=[],i=0;for(let e of this)r.push([e[0],Reflect.apply(t,n,[e,i,this])]),i++;return new e(r)}reduce(...e){let[t,n]=e,r=e.length>1;if(!r&&this.size===0)throw TypeError(`Reduce of empty OrderedDict with no initial value`);let i=0,a=n;for(let e of this)a=i===0&&!r?e:Reflect.apply(t,this,[a,e,i,this]),i++;return a}reduceRight(...e){let[t,n]=e,r=e.length>1;if(!r&&this.size===0)throw TypeError(`Reduce of empty OrderedDict with no initial value`);let i=n;for(let e=this.size-1;e>=0;e--){let n=this.entryAt(e);i=e===this.size-1&&!r?n:Reflect.apply(t,this,[i,n,e,this])}return i}sort(e){if(typeof e!=`function`)throw TypeError(`OrderedDict.sort requires a compare function`);let t=[...this.entries()].sort(e);this.clear();for(let[e,n]of t)this.set(e,n);return this}toSorted(t){if(typeof t!=`function`)throw TypeError(`OrderedDict.toSorted requires a compare function`);let n=[...this.entries()].sort(t);return new e(n)}toReversed(){let t=new e;for(let e=this.size-1;e>=0;e--){let n=this.keyAt(e),r=this.get(n);t.set(n,r)}return t}toSpliced(...t){let n=[...this.entries()];return n.splice(...t),new e(n)}slice(t,n){let r=new e;for(let e of this.#e.slice(t,n))r.set(e,this.get(e));return r}every(e,t){let n=0;for(let r of this){if(!Reflect.apply(e,t,[r,n,this]))return!1;n++}return!0}some(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return!0;n++}return!1}};function Td(e,t){if(`at`in Array.prototype)return Array.prototype.at.call(e,t);let n=Ed(e,t);return n===-1?void 0:e[n]}xd(Td,`at`);function Ed(e,t){let n=e.length,r=ef(t),i=r>=0?r:n+r;return i<0||i>=n?-1:i}xd(Ed,`toSafeIndex`);function ef(e){return e!==e||e===0?0:Math.trunc(e)}xd(ef,`toSafeInteger`),xd(function(e){let t=e+`CollectionProvider`,[n,r]=_d(t),[i,a]=n(t);i.displayName=e+`CollectionStableContextProvider`;let[o,s]=n(t);o.displayName=e+`CollectionStatefulContextProvider`;let c=xd(({state:e,...t})=>e?v.jsx(u,{...t,state:e}):v.jsx(l,{...t}),`CollectionProvider`);c.displayName=t;let l=xd(e=>{let t=y();return v.jsx(u,{...e,state:t})},`CollectionInit`);l.displayName=e+`CollectionInit`;let u=xd(e=>{let{scope:t,children:n,state:r}=e,a=f.useRef(null),[s,c]=f.useState(null),l=hu(a,c),[u,d]=r,p=f.useRef(new wd),m=f.useCallback(()=>{let e=p.current;return rf(e)||e.sort(af),e},[]);return f.useEffect(()=>{if(!s)return;let e=of(()=>{d(e=>{let t=e.toSorted(af);return t.some(([t],n)=>e.keyAt(n)!==t)?t:e})});return e.observe(s,{childList:!0,subtree:!0}),()=>{e.disconnect()}},[s,d]),v.jsx(i,{scope:t,collectionElementRef:l,collectionElementRefObject:a,getCollection:m,setCollection:d,registryRef:p,children:v.jsx(o,{scope:t,collectionElement:s,collection:u,children:n})})},`CollectionProviderImpl`);u.displayName=e+`CollectionProviderImpl`;let d=e+`CollectionSlot`,p=td(d),m=f.forwardRef((e,t)=>{let{scope:n,children:r}=e,i=hu(t,a(d,n).collectionElementRef);return v.jsx(p,{ref:i,children:r})});m.displayName=d;let h=e+`CollectionItemSlot`,g=td(h),_=f.forwardRef((e,t)=>{let{scope:n,children:r,...i}=e,o=f.useRef(null),{setCollection:s,registryRef:c}=a(h,n),l=f.useRef(i);tf(l.current,i)||(l.current=i);let u=l.current,d=hu(t,f.useCallback(e=>{let t=c.current;e?t.set(e,{...l.current,element:e}):o.current&&t.delete(o.current)},[c]),o);yd(()=>{let e=o.current,t=c.current;e&&t.has(e)&&t.set(e,{...u,element:e})},[u,c]);let p=f.useRef(null);return f.useEffect(()=>{let e=o.current,t=p.current;((t?.element??null)!==e||e&&t?.itemData!==u)&&(p.current=e?{element:e,itemData:u}:null,s(n=>{let r=new wd(n);return t&&t.element!==e&&r.delete(t.element),e&&r.set(e,{...u,element:e}),r.sort(af)}))}),f.useEffect(()=>()=>{let e=p.current;p.current=null,e&&s(t=>{if(!t.has(e.element))return t;let n=new wd(t);return n.delete(e.element),n})},[s]),v.jsx(g,{"data-radix-collection-item":``,ref:d,children:r})});_.displayName=h;function y(){return f.useState(new wd)}xd(y,`useInitCollection`);function b(t){let{collection:n}=s(e+`CollectionConsumer`,t);return n}xd(b,`useCollection`);function x(t){let{getCollection:n}=a(e+`CollectionConsumer`,t);return n}return xd(x,`useGetCollection`),[{Provider:c,Slot:m,ItemSlot:_},{createCollectionScope:r,useCollection:b,useGetCollection:x,useInitCollection:y}]},`createCollection`);function tf(e,t){if(e===t)return!0;if(typeof e!=`object`||typeof t!=`object`||e==null||t==null)return!1;let n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(let r of n)if(!Object.prototype.hasOwnProperty.call(t,r)||e[r]!==t[r])return!1;return!0}xd(tf,`shallowEqual`);function nf(e,t){return!!(t.compareDocumentPosition(e)&Node.DOCUMENT_POSITION_PRECEDING)}xd(nf,`isElementPreceding`);function rf(e){let t;for(let n of e.keys()){if(t){let e=t.compareDocumentPosition(n);if(!(e&Node.DOCUMENT_POSITION_DISCONNECTED)&&e&Node.DOCUMENT_POSITION_PRECEDING)return!1}t=n}return!0}xd(rf,`isInDocumentOrder`);function af(e,t){return!e[1].element||!t[1].element?0:nf(e[1].element,t[1].element)?-1:1}xd(af,`sortByDocumentPosition`);function of(e){return new MutationObserver(t=>{for(let n of t)if(n.type===`childList`){e();return}})}xd(of,`getChildListObserver`);var sf=!!(typeof window<`u`&&window.document&&window.document.createElement),cf=Object.defineProperty,lf=(e,t)=>cf(e,`name`,{value:t,configurable:!0});function uf(e,t,{checkForDefaultPrevented:n=!0}={}){return lf(function(r){if(e?.(r),n===!1||!r||!r.defaultPrevented)return t?.(r)},`handleEvent`)}lf(uf,`composeEventHandlers`),lf(function(e){if(!sf)throw Error(`Cannot access window outside of the DOM`);return e?.ownerDocument?.defaultView??window},`getOwnerWindow`);function df(e){if(!sf)throw Error(`Cannot access document outside of the DOM`);return e?.ownerDocument??document}lf(df,`getOwnerDocument`);function ff(e,t=!1){let{activeElement:n}=df(e);if(!n?.nodeName)return null;if(pf(n)&&n.contentDocument)return ff(n.contentDocument.body,t);if(t){let e=n.getAttribute(`aria-activedescendant`);if(e){let t=df(n).getElementById(e);if(t)return t}}return n}lf(ff,`getActiveElement`);function pf(e){return e.tagName===`IFRAME`}lf(pf,`isFrame`);var mf=Object.defineProperty,hf=(e,t)=>mf(e,`name`,{value:t,configurable:!0}),gf=f.useEffectEvent,_f=f.useInsertionEffect;function vf(e){if(typeof gf==`function`)return gf(e);let t=f.useRef(()=>{throw Error(`Cannot call an event handler while rendering.`)});return typeof _f==`function`?_f(()=>{t.current=e}):yd(()=>{t.current=e}),f.useMemo(()=>((...e)=>t.current?.(...e)),[])}hf(vf,`useEffectEvent`);var yf=Object.defineProperty,bf=(e,t)=>yf(e,`name`,{value:t,configurable:!0}),xf=f.useInsertionEffect||yd;function Sf({prop:e,defaultProp:t,onChange:n=bf(()=>{},`onChange`),caller:r}){let[i,a,o]=Cf({defaultProp:t,onChange:n}),s=e!==void 0;return[s?e:i,f.useCallback(t=>{if(s){let n=wf(t)?t(e):t;n!==e&&o.current?.(n)}else a(t)},[s,e,a,o])]}bf(Sf,`useControllableState`);function Cf({defaultProp:e,onChange:t}){let[n,r]=f.useState(e),i=f.useRef(n),a=f.useRef(t);return xf(()=>{a.current=t},[t]),f.useEffect(()=>{i.current!==n&&(a.current?.(n),i.current=n)},[n,i]),[n,r,a]}bf(Cf,`useUncontrolledState`);function wf(e){return typeof e==`function`}bf(wf,`isFunction`);var Tf=Symbol(`RADIX:SYNC_STATE`);bf(function(e,t,n,r){let{prop:i,defaultProp:a,onChange:o,caller:s}=t,c=i!==void 0,l=vf(o),u=[{...n,state:a}];r&&u.push(r);let[d,p]=f.useReducer((t,n)=>{if(n.type===Tf)return{...t,state:n.state};let r=e(t,n);return c&&!Object.is(r.state,t.state)&&l(r.state),r},...u),m=d.state,h=f.useRef(m);f.useEffect(()=>{h.current!==m&&(h.current=m,c||l(m))},[m,h,c]);let g=f.useMemo(()=>i===void 0?d:{...d,state:i},[d,i]);return f.useEffect(()=>{c&&!Object.is(i,d.state)&&p({type:Tf,state:i})},[i,d.state,c]),[g,p]},`useControllableStateReducer`);var Ef=Object.defineProperty,ep=(e,t)=>Ef(e,`name`,{value:t,configurable:!0});function tp(e,t){let[n,r]=f.useState(e),i=f.useRef(n);return[n,f.useCallback(e=>{let n=t[i.current][e];n!==void 0&&(i.current=n,r(n))},[t])]}ep(tp,`useStateMachine`);var np=ep(e=>{let{present:t,children:n}=e,r=ip(t),i=typeof n==`function`?n({present:r.isPresent}):f.Children.only(n),a=op(r.ref,cp(i));return typeof n==`function`||r.isPresent?f.cloneElement(i,{ref:a}):null},`Presence`),rp={mounted:{UNMOUNT:`unmounted`,ANIMATION_OUT:`unmountSuspended`},unmountSuspended:{MOUNT:`mounted`,ANIMATION_END:`unmounted`},unmounted:{MOUNT:`mounted`}};function ip(e){let[t,n]=f.useState(),r=f.useRef(null),i=f.useRef(e),a=f.useRef(`none`),o=f.useRef(void 0),[s,c]=tp(e?`mounted`:`unmounted`,rp);return f.useEffect(()=>{s===`mounted`?(a.current=o.current??sp(r.current),o.current=void 0):a.current=`none`},[s]),yd(()=>{let t=r.current,n=i.current;if(n!==e){let r=a.current,s=sp(t);e?(o.current=s,c(`MOUNT`)):s===`none`||t?.display===`none`?c(`UNMOUNT`):c(n&&r!==s?`ANIMATION_OUT`:`UNMOUNT`),i.current=e}},[e,c]),yd(()=>{if(t){let e,n=t.ownerDocument.defaultView??window,o=ep(a=>{let o=sp(r.current).includes(CSS.escape(a.animationName));if(a.target===t&&o&&(c(`ANIMATION_END`),!i.current)){let r=t.style.animationFillMode;t.style.animationFillMode=`forwards`,e=n.setTimeout(()=>{t.style.animationFillMode===`forwards`&&(t.style.animationFillMode=r)})}},`handleAnimationEnd`),s=ep(e=>{e.target===t&&(a.current=sp(r.current))},`handleAnimationStart`);return t.addEventListener(`animationstart`,s),t.addEventListener(`animationcancel`,o),t.addEventListener(`animationend`,o),()=>{n.clearTimeout(e),t.removeEventListener(`animationstart`,s),t.removeEventListener(`animationcancel`,o),t.removeEventListener(`animationend`,o)}}c(`ANIMATION_END`)},[t,c]),{isPresent:[`mounted`,`unmountSuspended`].includes(s),ref:f.useCallback(e=>{if(e){let t=getComputedStyle(e);r.current=t,o.current=sp(t)}else r.current=null;n(e)},[])}}ep(ip,`usePresence`);function ap(e,t){if(typeof e==`function`)return e(t);e!=null&&(e.current=t)}ep(ap,`setRef`);function op(...e){let t=f.useRef(e);t.current=e;let n=f.useRef([]);return f.useCallback(e=>{if(e===null){let e=n.current;n.current=[];for(let t of e)ap(t,null);return}let r=t.current;n.current=r;let i=!1,a=r.map(t=>{let n=ap(t,e);return!i&&typeof n==`function`&&(i=!0),n});if(i)return()=>{n.current=[];for(let e=0;e<a.length;e++){let t=a[e];typeof t==`function`?t():ap(r[e],null)}}},[])}ep(op,`useStableComposedRefs`);function sp(e){return e?.animationName||`none`}ep(sp,`getAnimationName`);function cp(e){let t=Object.getOwnPropertyDescriptor(e.props,`ref`)?.get,n=t&&`isReactWarning`in t&&t.isReactWarning;return n?e.ref:(t=Object.getOwnPropertyDescriptor(e,`ref`)?.get,(n=t&&`isReactWarning`in t&&t.isReactWarning)?e.props.ref:e.props.ref||e.ref)}ep(cp,`getElementRef`);var lp=Object.defineProperty,up=(e,t)=>lp(e,`name`,{value:t,configurable:!0}),dp=f.useId,fp=0;function pp(e){let t=dp();return e||`radix-${t}`}up(pp,`useIdModern`);function mp(e){let[t,n]=f.useState(void 0);return yd(()=>{e||n(e=>e??String(fp++))},[e]),e||(t?`radix-${t}`:``)}up(mp,`useIdLegacy`);var z=typeof dp==`function`?pp:mp,B=Object.defineProperty,hp=(e,t)=>B(e,`name`,{value:t,configurable:!0}),gp={LTR:`ltr`,RTL:`rtl`},_p=f.createContext(void 0);function vp(e){let t=f.useContext(_p);return e||t||gp.LTR}hp(vp,`useDirection`);var yp=Object.defineProperty,bp=(e,t)=>yp(e,`name`,{value:t,configurable:!0}),xp=f.useInsertionEffect;function Sp(e){let t=f.useRef(e);return typeof xp==`function`?xp(()=>{t.current=e}):yd(()=>{t.current=e}),f.useMemo(()=>((...e)=>t.current?.(...e)),[])}bp(Sp,`useCallbackRef`);var Cp=Object.defineProperty,wp=(e,t)=>Cp(e,`name`,{value:t,configurable:!0}),Tp=`dismissableLayer.update`,Ep=`dismissableLayer.pointerDownOutside`,em=`dismissableLayer.focusOutside`,tm,nm=f.createContext({layers:new Set,layersWithOutsidePointerEventsDisabled:new Set,branches:new Set,dismissableSurfaces:new Set,parentLayerRefs:new WeakMap}),rm=f.createContext(null),im=f.forwardRef(wp(function(e,t){let{disableOutsidePointerEvents:n=!1,deferPointerDownOutside:r=!1,onEscapeKeyDown:i,onPointerDownOutside:a,onFocusOutside:o,onInteractOutside:s,onDismiss:c,...l}=e,u=f.useContext(nm),d=f.useContext(rm),[p,m]=f.useState(null),h=f.useRef(null),g=p?.ownerDocument??globalThis?.document,[,_]=f.useState({}),y=hu(t,m,h),b=Array.from(u.layers),x=Math.max(-1,...Array.from(u.layersWithOutsidePointerEventsDisabled,e=>b.indexOf(e))),S=p?b.indexOf(p):-1,C=u.layersWithOutsidePointerEventsDisabled.size>0||n,w=S>=x,ee=f.useRef(!1),T=um(e=>{a?.(e),s?.(e),e.defaultPrevented||c?.()},{ownerDocument:g,deferPointerDownOutside:r,isDeferredPointerDownOutsideRef:ee,dismissableSurfaces:u.dismissableSurfaces,shouldHandlePointerDownOutside:f.useCallback(e=>{if(!(e instanceof Node))return!1;let t=[...u.branches].some(t=>t.contains(e));return w&&!t},[u.branches,w])}),E=f.useRef(!0);f.useEffect(()=>{E.current=!0;let e=window.setTimeout(()=>{E.current=!1},0);return()=>window.clearTimeout(e)},[]);let te=dm(e=>{if(r&&ee.current)return;let t=e.target;[...u.branches].some(e=>e.contains(t))||E.current&&om(u.parentLayerRefs,d,t)||(o?.(e),s?.(e),e.defaultPrevented||c?.())},g),D=p?S===b.length-1:!1,ne=Sp(e=>{e.key===`Escape`&&(e.isComposing||e.keyCode===229||(i?.(e),!e.defaultPrevented&&c&&(e.preventDefault(),c())))});return f.useEffect(()=>{if(D)return g.addEventListener(`keydown`,ne,{capture:!0}),()=>g.removeEventListener(`keydown`,ne,{capture:!0})},[g,D,ne]),f.useEffect(()=>{if(p)return n&&(u.layersWithOutsidePointerEventsDisabled.size===0&&(tm=g.body.style.pointerEvents,g.body.style.pointerEvents=`none`),u.layersWithOutsidePointerEventsDisabled.add(p)),am(u,p,d),fm(),()=>{n&&(u.layersWithOutsidePointerEventsDisabled.delete(p),u.layersWithOutsidePointerEventsDisabled.size===0&&(g.body.style.pointerEvents=tm))}},[p,g,n,u,d]),f.useEffect(()=>()=>{p&&(u.layers.delete(p),u.layersWithOutsidePointerEventsDisabled.delete(p),u.parentLayerRefs.delete(p),fm())},[p,u]),f.useEffect(()=>{let e=wp(()=>_({}),`handleUpdate`);return document.addEventListener(Tp,e),()=>document.removeEventListener(Tp,e)},[]),v.jsx(rm.Provider,{value:h,children:v.jsx(pd.div,{...l,ref:y,style:{pointerEvents:C?w?`auto`:`none`:void 0,...e.style},onFocusCapture:uf(e.onFocusCapture,te.onFocusCapture),onBlurCapture:uf(e.onBlurCapture,te.onBlurCapture),onPointerDownCapture:uf(e.onPointerDownCapture,T.onPointerDownCapture)})})},`DismissableLayer`));function am(e,t,n){if(n&&e.parentLayerRefs.set(t,n),e.layers.has(t))return;let r=[...e.layers],i=r.findIndex(n=>sm(e.parentLayerRefs,n,t));if(i===-1)e.layers.add(t);else{r.splice(i,0,t),e.layers.clear();for(let t of r)e.layers.add(t)}}wp(am,`addLayer`);function om(e,t,n){let r=t?.current;for(;r;){if(r.contains(n))return!0;r=e.get(r)?.current}return!1}wp(om,`isInsideAncestorLayer`);function sm(e,t,n){let r=e.get(t)?.current;for(;r;){if(r===n)return!0;r=e.get(r)?.current}return!1}wp(sm,`isNestedLayer`);var cm=wp(()=>{},`NOOP_CLICK_LISTENER_FOR_IOS_SAFARI_TAPS`);wp(function(){let e=f.useContext(nm),[t,n]=f.useState(null);return f.useEffect(()=>{if(t)return e.dismissableSurfaces.add(t),t.addEventListener(`click`,cm),()=>{e.dismissableSurfaces.delete(t),t.removeEventListener(`click`,cm)}},[t,e.dismissableSurfaces]),n},`useDismissableLayerSurface`);var lm=wp(()=>!0,`IS_TRUE`);function um(e,t){let{ownerDocument:n=globalThis?.document,deferPointerDownOutside:r=!1,isDeferredPointerDownOutsideRef:i,dismissableSurfaces:a,shouldHandlePointerDownOutside:o=lm}=t,s=Sp(e),c=f.useRef(!1),l=f.useRef(!1),u=f.useRef(new Map),d=f.useRef(e=>{});return f.useEffect(()=>{let e=!0,t=new Set;function f(){l.current=!1,i.current=!1,u.current.clear()}wp(f,`resetOutsideInteraction`);function p(){return Array.from(u.current.values()).some(Boolean)}wp(p,`isOutsideInteractionIntercepted`);function m(e){if(!l.current)return;let n=e.target;if(n instanceof Node&&[...a].some(e=>e.contains(n))||u.current.set(e.type,!0),e.type===`click`){let n=window.setTimeout(()=>{t.delete(n),l.current&&d.current(e)},0);t.add(n)}}wp(m,`handleInteractionCapture`);function h(e){l.current&&u.current.set(e.type,!1)}wp(h,`handleInteractionBubble`);let g=wp(t=>{if(t.target&&!c.current){let a=function(){n.removeEventListener(`click`,d.current);let e=p();f(),e||pm(Ep,s,m,{discrete:!0})};if(wp(a,`handleAndDispatchPointerDownOutsideEvent`),!o(t.target)){n.removeEventListener(`click`,d.current),f(),c.current=!1;return}let m={originalEvent:t};l.current=!0,i.current=r&&t.button===0,u.current.clear(),!r||t.button!==0?a():(n.removeEventListener(`click`,d.current),d.current=t=>{t.isTrusted?a():queueMicrotask(()=>{e&&l.current&&a()})},n.addEventListener(`click`,d.current,{once:!0}))}else n.removeEventListener(`click`,d.current),f();c.current=!1},`handlePointerDown`),_=[`pointerup`,`mousedown`,`mouseup`,`touchstart`,`touchend`,`click`];for(let e of _)n.addEventListener(e,m,!0),n.addEventListener(e,h);let v=window.setTimeout(()=>{t.delete(v),n.addEventListener(`pointerdown`,g)},0);return t.add(v),()=>{e=!1,f();for(let e of t)window.clearTimeout(e);n.removeEventListener(`pointerdown`,g),n.removeEventListener(`click`,d.current);for(let e of _)n.removeEventListener(e,m,!0),n.removeEventListener(e,h)}},[n,s,r,i,a,o]),{onPointerDownCapture:wp(()=>c.current=!0,`onPointerDownCapture`)}}wp(um,`usePointerDownOutside`);function dm(e,t=globalThis?.document){let n=Sp(e),r=f.useRef(!1),i=f.useRef(null);return f.useEffect(()=>{let e=t.defaultView,a,o=wp(e=>{e.target&&!r.current&&e.target!==i.current&&pm(em,n,{originalEvent:e},{discrete:!1})},`handleFocus`);if(t.addEventListener(`focusin`,o),!e)return()=>{t.removeEventListener(`focusin`,o),i.current=null};let s=wp(()=>{a!==void 0&&(e.clearTimeout(a),a=void 0),i.current=t.activeElement},`handleWindowBlur`),c=wp(()=>{a!==void 0&&e.clearTimeout(a),a=e.setTimeout(()=>{i.current=null,a=void 0},0)},`handleWindowFocus`);return e.addEventListener(`blur`,s),e.addEventListener(`focus`,c),()=>{t.removeEventListener(`focusin`,o),e.removeEventListener(`blur`,s),e.removeEventListener(`focus`,c),a!==void 0&&e.clearTimeout(a),i.current=null}},[t,n]),{onFocusCapture:wp(()=>r.current=!0,`onFocusCapture`),onBlurCapture:wp(()=>r.current=!1,`onBlurCapture`)}}wp(dm,`useFocusOutside`);function fm(){let e=new CustomEvent(Tp);document.dispatchEvent(e)}wp(fm,`dispatchUpdate`);function pm(e,t,n,{discrete:r}){let i=n.originalEvent.target,a=new CustomEvent(e,{bubbles:!1,cancelable:!0,detail:n});t&&i.addEventListener(e,t,{once:!0}),r?md(i,a):i.dispatchEvent(a)}wp(pm,`handleAndDispatchCustomEvent`);var mm=Object.defineProperty,V=(e,t)=>mm(e,`name`,{value:t,configurable:!0}),hm=`focusScope.autoFocusOnMount`,gm=`focusScope.autoFocusOnUnmount`,_m={bubbles:!1,cancelable:!0},vm=f.createContext(null);vm.displayName=`ParentFocusScopeContext`;var ym=f.forwardRef(V(function(e,t){let{loop:n=!1,trapped:r=!1,branches:i,onMountAutoFocus:a,onUnmountAutoFocus:o,...s}=e,[c,l]=f.useState(null),u=Sp(a),d=Sp(o),p=f.useRef(null),m=hu(t,l),h=f.useRef(i);f.useEffect(()=>{h.current=i});let g=f.useCallback(e=>{if(!e)return!1;if(c?.contains(e))return!0;let t=h.current;return t?t.some(t=>t.contains(e)):!1},[c]),_=f.useRef({paused:!1,pause(){this.paused=!0},resume(){this.paused=!1}}).current,y=f.useContext(vm),b=f.useRef({isMounted:!1,pendingNestedMounts:new Set}).current;f.useEffect(()=>{if(!r)return;let e=!1;function t(){if(!e){e=!0;try{rh(p.current,{select:!0})}finally{e=!1}}}V(t,`restoreFocus`);function n(e){if(_.paused||!c)return;let n=e.target;g(n)?p.current=n:t()}V(n,`handleFocusIn`);function i(e){if(_.paused||!c)return;let n=e.relatedTarget;n!==null&&(g(n)||t())}V(i,`handleFocusOut`);function a(e){if(document.activeElement===document.body&&!g(p.current)){for(let t of e)if(t.removedNodes.length>0){rh(c);return}}}V(a,`handleMutations`),document.addEventListener(`focusin`,n),document.addEventListener(`focusout`,i);let o=new MutationObserver(a);return c&&o.observe(c,{childList:!0,subtree:!0}),()=>{document.removeEventListener(`focusin`,n),document.removeEventListener(`focusout`,i),o.disconnect()}},[r,c,_.paused,g]),f.useEffect(()=>{let e;function t(t){let r=t?t.focusedElementBeforeMount:document.activeElement;c&&(e=n(c,r,!!t)),b.isMounted=!0;for(let e of b.pendingNestedMounts)e({focusedElementBeforeMount:r});b.pendingNestedMounts.clear()}V(t,`mount`);function n(e,t,n){ih.add(_);let r=document.activeElement,i=e.contains(t),a=e.contains(r)?t:r;if(!i){let t=new CustomEvent(hm,_m);e.addEventListener(hm,u),e.dispatchEvent(t),t.defaultPrevented||(wm(sh(Em(e)),{select:!0}),document.activeElement===r&&!e.contains(r)&&rh(e))}let o=e.ownerDocument,s;if(n&&!g(o.activeElement)){ih.remove(_),_.pause();let e=V(()=>{s?.(),_.resume(),ih.add(_)},`activate`),t=V(t=>{g(t.relatedTarget)&&e()},`handleFocusOut`),n=V(t=>{g(t.target)&&e()},`handleFocusIn`);o.addEventListener(`focusout`,t,{capture:!0}),o.addEventListener(`focusin`,n,{capture:!0}),s=V(()=>{o.removeEventListener(`focusout`,t,{capture:!0}),o.removeEventListener(`focusin`,n,{capture:!0}),s=void 0},`stopWaitingForFocus`)}return()=>{s?.(),e.removeEventListener(hm,u);let t=CustomEvent;setTimeout(()=>{let n=new t(gm,_m);e.addEventListener(gm,d),e.dispatchEvent(n),n.defaultPrevented||rh(a??o.body,{select:!0}),e.removeEventListener(gm,d),ih.remove(_)},0)}}return V(n,`mountFocusScope`),y&&!y.isMounted?y.pendingNestedMounts.add(t):t(),()=>{y?.pendingNestedMounts.delete(t),b.isMounted=!1,e?.()}},[c,u,d,_,b,y,g]);let x=f.useCallback(e=>{if(!n&&!r||_.paused||e.nativeEvent.isComposing||e.keyCode===229)return;let t=e.key===`Tab`&&!e.altKey&&!e.ctrlKey&&!e.metaKey,i=document.activeElement;if(t&&i){let t=e.currentTarget,[r,a]=Tm(t);r&&a?!e.shiftKey&&i===a?(e.preventDefault(),n&&rh(r,{select:!0})):e.shiftKey&&i===r&&(e.preventDefault(),n&&rh(a,{select:!0})):i===t&&e.preventDefault()}},[n,r,_.paused]);return v.jsx(vm.Provider,{value:b,children:v.jsx(pd.div,{tabIndex:-1,...s,ref:m,onKeyDown:x})})},`FocusScope`)),bm=f.createContext(null);function xm({registry:e,children:t}){return e?v.jsx(bm.Provider,{value:e,children:t}):t}V(xm,`FocusScopeBranchProvider`);function Sm(){let[e,t]=f.useState([]);return{nodes:e,registry:f.useMemo(()=>({add:V(e=>t(t=>t.includes(e)?t:[...t,e]),`add`),remove:V(e=>t(t=>t.filter(t=>t!==e)),`remove`)}),[])}}V(Sm,`useFocusScopeBranchRegistry`);function Cm(e){let t=f.useContext(bm);f.useEffect(()=>{if(e&&t)return t.add(e),()=>t.remove(e)},[e,t])}V(Cm,`useFocusScopeBranch`);function wm(e,{select:t=!1}={}){let n=document.activeElement;for(let r of e)if(rh(r,{select:t}),document.activeElement!==n)return}V(wm,`focusFirst`);function Tm(e){let t=Em(e);return[eh(t,e),eh(t.reverse(),e)]}V(Tm,`getTabbableEdges`);function Em(e){let t=[],n=e.ownerDocument.createTreeWalker(e,NodeFilter.SHOW_ELEMENT,{acceptNode:V(e=>{let t=e.tagName===`INPUT`&&e.type===`hidden`;return e.disabled||e.hidden||t?NodeFilter.FILTER_SKIP:e.tabIndex>=0?NodeFilter.FILTER_ACCEPT:NodeFilter.FILTER_SKIP},`acceptNode`)});for(;n.nextNode();)t.push(n.currentNode);return t}V(Em,`getTabbableCandidates`);function eh(e,t){let n=typeof t.checkVisibility==`function`&&t.checkVisibility({checkVisibilityCSS:!0});for(let r of e)if(!(n?!r.checkVisibility({checkVisibilityCSS:!0}):th(r,{upTo:t})))return r}V(eh,`findVisible`);function th(e,{upTo:t}){if(getComputedStyle(e).visibility===`hidden`)return!0;for(;e;){if(t!==void 0&&e===t)return!1;if(getComputedStyle(e).display===`none`)return!0;e=e.parentElement}return!1}V(th,`isHidden`);function nh(e){return e.tagName===`INPUT`&&typeof e.select==`function`}V(nh,`isSelectableInput`);function rh(e,{select:t=!1}={}){if(e&&e.focus){let n=(e.ownerDocument??document).activeElement;e.focus({preventScroll:!0}),e!==n&&nh(e)&&t&&e.select()}}V(rh,`focus`);var ih=ah();function ah(){let e=[];return{add(t){let n=e[0];t!==n&&n?.pause(),e=oh(e,t),e.unshift(t)},remove(t){e=oh(e,t),e[0]?.resume()}}}V(ah,`createFocusScopesStack`);function oh(e,t){let n=[...e],r=n.indexOf(t);return r!==-1&&n.splice(r,1),n}V(oh,`arrayRemove`);function sh(e){return e.filter(e=>e.tagName!==`A`)}V(sh,`removeLinks`);var ch=Object.defineProperty,lh=(e,t)=>ch(e,`name`,{value:t,configurable:!0}),uh=f.createContext(null),dh=f.forwardRef(lh(function(e,t){let{container:n,...r}=e,i=f.useContext(uh),a=f.useContext(fh),o=f.useRef(null),s=hu(t,f.useCallback(e=>{o.current?.(),o.current=e&&a?a.register(e):null},[a]));if(!bh())return null;let c=n||i||globalThis?.document?.body||null;return c?ud.createPortal(v.jsx(pd.div,{...r,ref:s}),c):null},`Portal`)),fh=f.createContext(null);function ph({registry:e,children:t}){return v.jsx(fh.Provider,{value:e,children:t})}lh(ph,`PortalRegistryProvider`);function mh(){let e=f.useContext(fh),[t]=f.useState(()=>{let t=new Set,n=new Set;return{elements:t,register(r){t.add(r);for(let e of n)hh(e,r);let i=e?.register(r);return()=>{t.delete(r);for(let{cleanups:e}of n)e.get(r)?.(),e.delete(r);i?.()}},subscribe(e){let r={listener:e,cleanups:new Map};n.add(r);for(let e of t)hh(r,e);return()=>{n.delete(r)}}}});return t}lh(mh,`usePortalRegistry`);function hh(e,t){let n=e.listener(t);n&&e.cleanups.set(t,n)}lh(hh,`notifySubscription`);var gh=f.useSyncExternalStore;function _h(){return()=>{}}lh(_h,`subscribe`);function vh(){return gh(_h,()=>!0,()=>!1)}lh(vh,`useIsHydratedModern`);function yh(){let[e,t]=f.useState(!1);return yd(()=>t(!0),[]),e}lh(yh,`useIsHydratedLegacy`);var bh=typeof gh==`function`?vh:yh,xh=Object.defineProperty,Sh=(e,t)=>xh(e,`name`,{value:t,configurable:!0}),Ch=0,wh=null;Sh(function(e){return Th(),e.children},`FocusGuards`);function Th(){f.useEffect(()=>{wh||={start:Eh(),end:Eh()};let{start:e,end:t}=wh;return document.body.firstElementChild!==e&&document.body.insertAdjacentElement(`afterbegin`,e),document.body.lastElementChild!==t&&document.body.insertAdjacentElement(`beforeend`,t),Ch++,()=>{Ch===1&&(wh?.start.remove(),wh?.end.remove(),wh=null),Ch=Math.max(0,Ch-1)}},[])}Sh(Th,`useFocusGuards`);function Eh(){let e=document.createElement(`span`);return e.setAttribute(`data-radix-focus-guard`,``),e.tabIndex=0,e.style.outline=`none`,e.style.opacity=`0`,e.style.position=`fixed`,e.style.pointerEvents=`none`,e}Sh(Eh,`createFocusGuard`);var eg=function(){return(eg=Object.assign||function(e){for(var t,n=1,r=arguments.length;n<r;n++)for(var i in t=arguments[n])Object.prototype.hasOwnProperty.call(t,i)&&(e[i]=t[i]);return e}).apply(this,arguments)};function tg(e,t){var n={};for(var r in e)Object.prototype.hasOwnProperty.call(e,r)&&t.indexOf(r)<0&&(n[r]=e[r]);if(e!=null&&typeof Object.getOwnPropertySymbols==`function`)for(var i=0,r=Object.getOwnPropertySymbols(e);i<r.length;i++)t.indexOf(r[i])<0&&Object.prototype.propertyIsEnumerable.call(e,r[i])&&(n[r[i]]=e[r[i]]);return n}function ng(e,t,n){if(n||arguments.length===2)for(var r=0,i=t.length,a;r<i;r++)(a||!(r in t))&&(a||=Array.prototype.slice.call(t,0,r),a[r]=t[r]);return e.concat(a||Array.prototype.slice.call(t))}var rg=`right-scroll-bar-position`,ig=`width-before-scroll-bar`,ag=`with-scroll-bars-hidden`,og=`--removed-body-scroll-bar-size`;function sg(e,t){return typeof e==`function`?e(t):e&&(e.current=t),e}function cg(e,t){var n=p.useState(function(){return{value:e,callback:t,facade:{get current(){return n.value},set current(e){var t=n.value;t!==e&&(n.value=e,n.callback(e,t))}}}})[0];return n.callback=t,n.facade}var lg=typeof window<`u`?p.useLayoutEffect:p.useEffect,ug=new WeakMap;function dg(e,t){var n=cg(t||null,function(t){return e.forEach(function(e){return sg(e,t)})});return lg(function(){var t=ug.get(n);if(t){var r=new Set(t),i=new Set(e),a=n.current;r.forEach(function(e){i.has(e)||sg(e,null)}),i.forEach(function(e){r.has(e)||sg(e,a)})}ug.set(n,e)},[e]),n}function fg(e){return e}function pg(e,t){t===void 0&&(t=fg);var n=[],r=!1;return{read:function(){if(r)throw Error("Sidecar: could not `read` from an `assigned` medium. `read` could be used only with `useMedium`.");return n.length?n[n.length-1]:e},useMedium:function(e){var i=t(e,r);return n.push(i),function(){n=n.filter(function(e){return e!==i})}},assignSyncMedium:function(e){for(r=!0;n.length;){var t=n;n=[],t.forEach(e)}n={push:function(t){return e(t)},filter:function(){return n}}},assignMedium:function(e){r=!0;var t=[];if(n.length){var i=n;n=[],i.forEach(e),t=n}var a=function(){var n=t;t=[],n.forEach(e)},o=function(){return Promise.resolve().then(a)};o(),n={push:function(e){t.push(e),o()},filter:function(e){return t=t.filter(e),n}}}}}var mg=function(e){var t=e.sideCar,n=tg(e,[`sideCar`]);if(!t)throw Error("Sidecar: please provide `sideCar` property to import the right car");var r=t.read();if(!r)throw Error(`Sidecar medium not found`);return p.createElement(r,eg({},n))};mg.isSideCarExport=!0;var hg=function(e){e===void 0&&(e={});var t=pg(null);return t.options=eg({async:!0,ssr:!1},e),t}(),gg=function(){},_g=p.forwardRef(function(e,t){var n=p.useRef(null),r=p.useState({onScrollCapture:gg,onWheelCapture:gg,onTouchMoveCapture:gg}),i=r[0],a=r[1],o=e.forwardProps,s=e.children,c=e.className,l=e.removeScrollBar,u=e.enabled,d=e.shards,f=e.sideCar,m=e.noRelative,h=e.noIsolation,g=e.inert,_=e.allowPinchZoom,v=e.as,y=v===void 0?`div`:v,b=e.gapMode,x=tg(e,[`forwardProps`,`children`,`className`,`removeScrollBar`,`enabled`,`shards`,`sideCar`,`noRelative`,`noIsolation`,`inert`,`allowPinchZoom`,`as`,`gapMode`]),S=f,C=dg([n,t]),w=eg(eg({},x),i);return p.createElement(p.Fragment,null,u&&p.createElement(S,{sideCar:hg,removeScrollBar:l,shards:d,noRelative:m,noIsolation:h,inert:g,setCallbacks:a,allowPinchZoom:!!_,lockRef:n,gapMode:b}),o?p.cloneElement(p.Children.only(s),eg(eg({},w),{ref:C})):p.createElement(y,eg({},w,{className:c,ref:C}),s))});_g.defaultProps={enabled:!0,removeScrollBar:!0,inert:!1},_g.classNames={fullWidth:ig,zeroRight:rg};var vg=function(){if(typeof __webpack_nonce__<`u`)return __webpack_nonce__};function yg(){if(!document)return null;var e=document.createElement(`style`);e.type=`text/css`;var t=vg();return t&&e.setAttribute(`nonce`,t),e}var bg=function(){var e=0,t=null;return{add:function(n){e==0&&(t=yg())&&(function(e,t){e.styleSheet?e.styleSheet.cssText=t:e.appendChild(document.createTextNode(t))}(t,n),function(e){(document.head||document.getElementsByTagName(`head`)[0]).appendChild(e)}(t)),e++},remove:function(){!--e&&t&&(t.parentNode&&t.parentNode.removeChild(t),t=null)}}},xg=function(){var e=bg();return function(t,n){p.useEffect(function(){return e.add(t),function(){e.remove()}},[t&&n])}},Sg=function(){var e=xg();return function(t){return e(t.styles,t.dynamic),null}},Cg={left:0,top:0,right:0,gap:0},wg=function(e){return parseInt(e||``,10)||0},Tg=function(e){var t=window.getComputedStyle(document.body),n=t[e===`padding`?`paddingLeft`:`marginLeft`],r=t[e===`padding`?`paddingTop`:`marginTop`],i=t[e===`padding`?`paddingRight`:`marginRight`];return[wg(n),wg(r),wg(i)]},Eg=function(e){if(e===void 0&&(e=`margin`),typeof window>`u`)return Cg;var t=Tg(e),n=document.documentElement.clientWidth,r=window.innerWidth;return{left:t[0],top:t[1],right:t[2],gap:Math.max(0,r-n+t[2]-t[0])}},e_=Sg(),t_=`data-scroll-locked`,n_=function(e,t,n,r){var i=e.left,a=e.top,o=e.right,s=e.gap;return n===void 0&&(n=`margin`),`
  .${ag} {
   overflow: hidden ${r};
   padding-right: ${s}px ${r};
  }
  body[${t_}] {
    overflow: hidden ${r};
    overscroll-behavior: contain;
    ${[t&&`position: relative ${r};`,n===`margin`&&`
    padding-left: ${i}px;
    padding-top: ${a}px;
    padding-right: ${o}px;
    margin-left:0;
    margin-top:0;
    margin-right: ${s}px ${r};
    `,n===`padding`&&`padding-right: ${s}px ${r};`].filter(Boolean).join(``)}
  }
  
  .${rg} {
    right: ${s}px ${r};
  }
  
  .${ig} {
    margin-right: ${s}px ${r};
  }
  
  .${rg} .${rg} {
    right: 0 ${r};
  }
  
  .${ig} .${ig} {
    margin-right: 0 ${r};
  }
  
  body[${t_}] {
    ${og}: ${s}px;
  }
`},r_=function(){var e=parseInt(document.body.getAttribute(`data-scroll-locked`)||`0`,10);return isFinite(e)?e:0},i_=function(){p.useEffect(function(){return document.body.setAttribute(t_,(r_()+1).toString()),function(){var e=r_()-1;e<=0?document.body.removeAttribute(t_):document.body.setAttribute(t_,e.toString())}},[])},a_=function(e){var t=e.noRelative,n=e.noImportant,r=e.gapMode,i=r===void 0?`margin`:r;i_();var a=p.useMemo(function(){return Eg(i)},[i]);return p.createElement(e_,{styles:n_(a,!t,i,n?``:`!important`)})},o_=!1;if(typeof window<`u`)try{var s_=Object.defineProperty({},"passive",{get:function(){return o_=!0,!0}});window.addEventListener(`test`,s_,s_),window.removeEventListener(`test`,s_,s_)}catch{o_=!1}var c_=o_?{passive:!1}:!1,l_=function(e){return e.tagName===`TEXTAREA`},u_=function(e,t){if(!(e instanceof Element))return!1;var n=window.getComputedStyle(e);return n[t]!==`hidden`&&!(n.overflowY===n.overflowX&&!l_(e)&&n[t]===`visible`)},d_=function(e){return u_(e,`overflowY`)},f_=function(e){return u_(e,`overflowX`)},p_=function(e,t){var n=t.ownerDocument,r=t;do{if(typeof ShadowRoot<`u`&&r instanceof ShadowRoot&&(r=r.host),g_(e,r)){var i=__(e,r);if(i[1]>i[2])return!0}r=r.parentNode}while(r&&r!==n.body);return!1},m_=function(e){return[e.scrollTop,e.scrollHeight,e.clientHeight]},h_=function(e){return[e.scrollLeft,e.scrollWidth,e.clientWidth]},g_=function(e,t){return e===`v`?d_(t):f_(t)},__=function(e,t){return e===`v`?m_(t):h_(t)},v_=function(e,t){return e===`h`&&t===`rtl`?-1:1},y_=function(e,t,n,r,i){var a=v_(e,window.getComputedStyle(t).direction),o=a*r,s=n.target,c=t.contains(s),l=!1,u=o>0,d=0,f=0;do{if(!s)break;var p=__(e,s),m=p[0],h=p[1]-p[2]-a*m;(m||h)&&g_(e,s)&&(d+=h,f+=m);var g=s.parentNode;s=g&&g.nodeType===Node.DOCUMENT_FRAGMENT_NODE?g.host:g}while(!c&&s!==document.body||c&&(t.contains(s)||t===s));return(u&&(i&&Math.abs(d)<1||!i&&o>d)||!u&&(i&&Math.abs(f)<1||!i&&-o>f))&&(l=!0),l},b_=function(e){return`changedTouches`in e?[e.changedTouches[0].clientX,e.changedTouches[0].clientY]:[0,0]},x_=function(e){return[e.deltaX,e.deltaY]},S_=function(e){return e&&`current`in e?e.current:e},C_=function(e,t){return e[0]===t[0]&&e[1]===t[1]},w_=function(e){return`
  .block-interactivity-${e} {pointer-events: none;}
  .allow-interactivity-${e} {pointer-events: all;}
`},T_=0,E_=[],e1=function(e,t){return e.useMedium(t),mg}(hg,function(e){var t=p.useRef([]),n=p.useRef([0,0]),r=p.useRef(),i=p.useState(T_++)[0],a=p.useState(Sg)[0],o=p.useRef(e);p.useEffect(function(){o.current=e},[e]),p.useEffect(function(){if(e.inert){document.body.classList.add(`block-interactivity-${i}`);var t=ng([e.lockRef.current],(e.shards||[]).map(S_),!0).filter(Boolean);return t.forEach(function(e){return e.classList.add(`allow-interactivity-${i}`)}),function(){document.body.classList.remove(`block-interactivity-${i}`),t.forEach(function(e){return e.classList.remove(`allow-interactivity-${i}`)})}}},[e.inert,e.lockRef.current,e.shards]);var s=p.useCallback(function(e,t){if(`touches`in e&&e.touches.length===2||e.type===`wheel`&&e.ctrlKey)return!o.current.allowPinchZoom;var i=b_(e),a=n.current,s=`deltaX`in e?e.deltaX:a[0]-i[0],c=`deltaY`in e?e.deltaY:a[1]-i[1],l,u=e.target,d=Math.abs(s)>Math.abs(c)?`h`:`v`;if(`touches`in e&&d===`h`&&u.type===`range`)return!1;var f=window.getSelection(),p=f&&f.anchorNode;if(p&&(p===u||p.contains(u)))return!1;var m=p_(d,u);if(!m)return!0;if(m?l=d:(l=d===`v`?`h`:`v`,m=p_(d,u)),!m)return!1;if(!r.current&&`changedTouches`in e&&(s||c)&&(r.current=l),!l)return!0;var h=r.current||l;return y_(h,t,e,h===`h`?s:c,!0)},[]),c=p.useCallback(function(e){var n=e;if(E_.length&&E_[E_.length-1]===a){var r=`deltaY`in n?x_(n):b_(n),i=t.current.filter(function(e){return e.name===n.type&&(e.target===n.target||n.target===e.shadowParent)&&C_(e.delta,r)})[0];if(i&&i.should)n.cancelable&&n.preventDefault();else if(!i){var c=(o.current.shards||[]).map(S_).filter(Boolean).filter(function(e){return e.contains(n.target)});(c.length>0?s(n,c[0]):!o.current.noIsolation)&&n.cancelable&&n.preventDefault()}}},[]),l=p.useCallback(function(e,n,r,i){var a={name:e,delta:n,target:r,should:i,shadowParent:function(e){for(var t=null;e!==null;)e instanceof ShadowRoot&&(t=e.host,e=e.host),e=e.parentNode;return t}(r)};t.current.push(a),setTimeout(function(){t.current=t.current.filter(function(e){return e!==a})},1)},[]),u=p.useCallback(function(e){n.current=b_(e),r.current=void 0},[]),d=p.useCallback(function(t){l(t.type,x_(t),t.target,s(t,e.lockRef.current))},[]),f=p.useCallback(function(t){l(t.type,b_(t),t.target,s(t,e.lockRef.current))},[]);p.useEffect(function(){return E_.push(a),e.setCallbacks({onScrollCapture:d,onWheelCapture:d,onTouchMoveCapture:f}),document.addEventListener(`wheel`,c,c_),document.addEventListener(`touchmove`,c,c_),document.addEventListener(`touchstart`,u,c_),function(){E_=E_.filter(function(e){return e!==a}),document.removeEventListener(`wheel`,c,c_),document.removeEventListener(`touchmove`,c,c_),document.removeEventListener(`touchstart`,u,c_)}},[]);var m=e.removeScrollBar,h=e.inert;return p.createElement(p.Fragment,null,h?p.createElement(a,{styles:w_(i)}):null,m?p.createElement(a_,{noRelative:e.noRelative,gapMode:e.gapMode}):null)}),t1=p.forwardRef(function(e,t){return p.createElement(_g,eg({},e,{ref:t,sideCar:e1}))});t1.classNames=_g.classNames;var n1=Object.defineProperty,H=(e,t)=>n1(e,`name`,{value:t,configurable:!0}),r1=new WeakMap,i1=new WeakMap,a1=0,o1=new Map,s1=new Set([`link`,`meta`,`noscript`,`script`,`style`,`template`]),c1=`[aria-live], [data-radix-aria-hidden-exclude]`,l1=`radix-aria-hidden-exclude-mount`,u1=`radix-aria-hidden-exclude-unmount`;H(function(e){n0(e,new Event(l1,{bubbles:!0,composed:!0}))},`notifyExcludedElementMounted`),H(function(e){n0(e,new Event(u1,{bubbles:!0,composed:!0}))},`notifyExcludedElementUnmounting`);var d1;function f1(){let e=H((e,t)=>Object.getOwnPropertyDescriptor(e,t).get,`getNativeGetter`);return{nodeType:e(Node.prototype,`nodeType`),parentNode:e(Node.prototype,`parentNode`),parentElement:e(Node.prototype,`parentElement`),isConnected:e(Node.prototype,`isConnected`),contains:Node.prototype.contains,localName:e(Element.prototype,`localName`),firstElementChild:e(Element.prototype,`firstElementChild`),nextElementSibling:e(Element.prototype,`nextElementSibling`),getAttribute:Element.prototype.getAttribute,setAttribute:Element.prototype.setAttribute,removeAttribute:Element.prototype.removeAttribute,querySelectorAll:Element.prototype.querySelectorAll,getElementsByTagName:Element.prototype.getElementsByTagName,addEventListener:EventTarget.prototype.addEventListener,removeEventListener:EventTarget.prototype.removeEventListener,dispatchEvent:EventTarget.prototype.dispatchEvent}}H(f1,`getNativeDomMembers`);function p1(){return d1??=f1()}H(p1,`getNativeDom`);function m1(e){return p1().nodeType.call(e)===Node.ELEMENT_NODE}H(m1,`isElement`);function h1(e){return p1().parentNode.call(e)}H(h1,`getParentNode`);function g1(e){return p1().parentElement.call(e)}H(g1,`getParentElement`);function _1(e){return p1().isConnected.call(e)}H(_1,`isConnected`);function v1(e,t){return p1().contains.call(e,t)}H(v1,`contains`);function y1(e){return p1().localName.call(e)}H(y1,`getLocalName`);function b1(e){return m1(e)?p1().firstElementChild.call(e):e.firstElementChild}H(b1,`getFirstElementChild`);function x1(e){return p1().nextElementSibling.call(e)}H(x1,`getNextElementSibling`);function S1(e,t){return p1().getAttribute.call(e,t)}H(S1,`getAttribute`);function C1(e,t,n){p1().setAttribute.call(e,t,n)}H(C1,`setAttribute`);function w1(e,t){p1().removeAttribute.call(e,t)}H(w1,`removeAttribute`);function T1(e,t){return m1(e)?p1().querySelectorAll.call(e,t):e.querySelectorAll(t)}H(T1,`querySelectorAll`);function E1(e){let t=[],n=H(e=>{`assignedNodes`in e&&typeof e.assignedNodes==`function`&&e.assignedNodes().length>0&&t.push(e)},`addIfRendering`);m1(e)&&y1(e)===`slot`&&n(e);for(let t=b1(e);t!==null;t=x1(t)){y1(t)===`slot`&&n(t);for(let e of p1().getElementsByTagName.call(t,`slot`))n(e)}return t}H(E1,`getRenderingSlots`);function e0(e,t,n){p1().addEventListener.call(e,t,n)}H(e0,`addEventListener`);function t0(e,t,n){p1().removeEventListener.call(e,t,n)}H(t0,`removeEventListener`);function n0(e,t){p1().dispatchEvent.call(e,t)}H(n0,`dispatchEvent`);function r0(e){let t=h1(e);return t?p1().nodeType.call(t)===Node.DOCUMENT_FRAGMENT_NODE?t.host?t:null:r0(t):null}H(r0,`getContainingShadowRoot`);function i0(e){return r0(e)?.host??null}H(i0,`unwrapHost`);function a0(e){return e.composedPath()[0]??e.target}H(a0,`getEventTarget`);function o0(e){let t=h1(e);return t&&p1().nodeType.call(t)===Node.DOCUMENT_FRAGMENT_NODE?t.host??null:g1(e)}H(o0,`getComposedParentElement`);function s0(e,t){if(v1(e,t))return t;let n=i0(t);return n&&v1(e,n)?n:null}H(s0,`getCorrectedTarget`);function c0(e,t){let n=new Map;for(let r of t){let t=s0(e,r);t&&n.set(r,t)}return n}H(c0,`correctTargets`);function l0(e,t,n,r){let i=c0(t,e),a=o1.get(n)??new WeakMap;o1.set(n,a);let o=new Set,s=new WeakSet,c=new Map(i);for(let e of T1(t,c1))c.set(e,e);let l=new Set;for(let[e,t]of i){if(t===e)continue;s.add(t);let n=r0(e);n&&!_(t)&&(l.add(n),m(n))}let u=new Set,d=new Set,f=!1;p(t,c.values());for(let e of l)h(e);return a1++,e0(t,l1,x),e0(t,u1,S),Object.assign(H(()=>{f=!0,t0(t,l1,x),t0(t,u1,S);for(let e of o)y(e);--a1||(r1=new WeakMap,i1=new WeakMap,o1.clear())},`undo`),{keep(e){return f||C(e),()=>w(e)}});function p(e,t){u=new Set,d=new Set(c.keys());for(let e of t)T(e);E(e),u.clear(),d.clear()}function m(e){s.add(e.host);for(let t of T1(e,c1))c.has(t)||c.set(t,e.host)}function h(e){let t=E1(e);for(let n of c.keys())v1(e,n)&&t.push(n);p(e,t)}function g(e,t){return e!==null&&v1(e,t)&&E1(t).length>0}function _(e){for(let t of c.keys())if(v1(t,e))return!0;return!1}function v(e){let t=S1(e,r),i=r===`inert`?t!==null:t!==null&&t!==`false`,s=(r1.get(e)||0)+1,c=(a.get(e)||0)+1;r1.set(e,s),a.set(e,c),o.add(e),s===1&&i&&i1.set(e,!0),c===1&&C1(e,n,`true`),i||C1(e,r,`true`)}function y(e){let t=r1.get(e)-1,i=a.get(e)-1;r1.set(e,t),a.set(e,i),o.delete(e),t||(i1.has(e)||w1(e,r),i1.delete(e)),i||w1(e,n)}function b(e){for(let[t,n]of c)if(v1(e,t)||n!==t&&v1(e,n))return!0;return!1}function x(e){C(a0(e))}function S(e){w(a0(e))}function C(e){if(c.has(e))return;let n=s0(t,e);if(!n)return;let r=null,i=!1,a=e;for(;a;){if(o.has(a)){r=a;break}s.has(a)&&(i=!0),a=ee(a)}if(!r&&!i||(c.set(e,n),n!==e&&s.add(n),!r))return;if(y(r),v1(r,e)){let t=r0(r)!==null;p(r,[e,...t?E1(r):[]]);return}let l=r0(e);l&&m(l),p(r,[n]),l&&h(l)}function w(e){let t=c.get(e);if(!t)return;let n=[],r=ee(e);for(;r;)n.push(r),r=ee(r);let i=t===e?null:r0(e);queueMicrotask(()=>{if(f||_1(e))return;c.delete(e);for(let[e,t]of c)t!==e&&!_1(e)&&c.delete(e);let r=null;for(let e of n)if(_1(e)){if(b(e)||_(e))break;s.has(e)&&!g(i,e)&&(r=e)}if(!r)return;let a=i!==null&&v1(r,t);for(let e of o)(v1(r,e)||a&&v1(i,e))&&y(e);v(r)})}function ee(e){return h1(e)===t?null:o0(e)}function T(e){e&&!u.has(e)&&(u.add(e),T(h1(e)))}function E(e){if(e&&!d.has(e)){s.add(e);for(let t=b1(e);t!==null;t=x1(t))if(!s1.has(y1(t))){if(u.has(t))E(t);else try{v(t)}catch{}}}}}H(l0,`applyAttributeToOthers`);function u0(e,t,n=`data-aria-hidden`){return l0(e,t,n,`aria-hidden`)}H(u0,`hideOthers`);function d0(e,t,n=`data-inert-ed`){return l0(e,t,n,`inert`)}H(d0,`inertOthers`);function f0(){return typeof HTMLElement<`u`&&HTMLElement.prototype.hasOwnProperty(`inert`)}H(f0,`supportsInert`),H(function(e,t,n=`data-suppressed`){return(f0()?d0:u0)(e,t,n)},`suppressOthers`);var p0=Object.defineProperty,m0=(e,t)=>p0(e,`name`,{value:t,configurable:!0}),h0=!1;function g0(){let[e,t]=f.useState(h0);return f.useEffect(()=>{h0||(h0=!0,t(!0))},[]),e}m0(g0,`useIsHydrated`);var _0=f.useSyncExternalStore;function v0(){return()=>{}}m0(v0,`subscribe`);function y0(){return _0(v0,()=>!0,()=>!1)}m0(y0,`useIsHydratedModern`);var b0=typeof _0==`function`?y0:g0,x0=Object.defineProperty;function S0(e){let[t,n]=f.useState(void 0);return yd(()=>{if(e){let t=e.offsetWidth,r=e.offsetHeight;n(e=>e&&e.width===t&&e.height===r?e:{width:t,height:r});let i=t,a=r,o=0,s=new ResizeObserver(t=>{if(!Array.isArray(t)||!t.length)return;let r=t[0];window.cancelAnimationFrame(o),o=window.requestAnimationFrame(()=>{let t,o;if(`borderBoxSize`in r){let e=r.borderBoxSize,n=Array.isArray(e)?e[0]:e;t=n.inlineSize,o=n.blockSize}else t=e.offsetWidth,o=e.offsetHeight;(t!==i||o!==a)&&(i=t,a=o,n({width:t,height:o}))})});return s.observe(e,{box:`border-box`}),()=>{window.cancelAnimationFrame(o),s.unobserve(e)}}n(void 0)},[e]),t}((e,t)=>x0(e,`name`,{value:t,configurable:!0}))(S0,`useSize`);var C0=[`top`,`right`,`bottom`,`left`],w0=Math.min,T0=Math.max,E0=Math.round,ev=Math.floor,tv=e=>({x:e,y:e}),nv={left:`right`,right:`left`,bottom:`top`,top:`bottom`};function rv(e,t,n){return T0(e,w0(t,n))}function U(e,t){return typeof e==`function`?e(t):e}function iv(e){return e.split(`-`)[0]}function av(e){return e.split(`-`)[1]}function ov(e){return e===`x`?`y`:`x`}function sv(e){return e===`y`?`height`:`width`}function cv(e){let t=e[0];return t===`t`||t===`b`?`y`:`x`}function lv(e){return ov(cv(e))}function uv(e){return e.includes(`start`)?e.replace(`start`,`end`):e.replace(`end`,`start`)}function dv(e){let t=iv(e);return nv[t]+e.slice(t.length)}function fv(e){return typeof e==`number`?{top:e,right:e,bottom:e,left:e}:{top:e.top??0,right:e.right??0,bottom:e.bottom??0,left:e.left??0}}function pv(e){let{x:t,y:n,width:r,height:i}=e;return{width:r,height:i,top:n,left:t,right:t+r,bottom:n+i,x:t,y:n}}function mv(e,t,n){let{reference:r,floating:i}=e,a=cv(t),o=lv(t),s=sv(a),c=sv(o),l=iv(t),u=av(t),d=r[c]/2-i[c]/2;return{[a]:l===`top`||l===`left`?r[a]-i[s]:r[a]+r[s],[o]:r[o]+r[c]/2-i[c]/2+(u?d*(u===`end`?1:-1)*(n&&a===`y`?-1:1):0)}}async function hv(e,t){t===void 0&&(t={});let{x:n,y:r,platform:i,rects:a,elements:o,strategy:s}=e,{boundary:c=`clippingAncestors`,rootBoundary:l=`viewport`,elementContext:u=`floating`,altBoundary:d=!1,padding:f=0}=U(t,e),p=fv(f),m=o[d?u===`floating`?`reference`:`floating`:u],h=pv(await i.getClippingRect({element:await(i.isElement==null?void 0:i.isElement(m))??!0?m:m.contextElement||await(i.getDocumentElement==null?void 0:i.getDocumentElement(o.floating)),boundary:c,rootBoundary:l,strategy:s})),g=u===`floating`?{x:n,y:r,width:a.floating.width,height:a.floating.height}:a.reference,_=await(i.getOffsetParent==null?void 0:i.getOffsetParent(o.floating)),v=pv(i.convertOffsetParentRelativeRectToViewportRelativeRect?await i.convertOffsetParentRelativeRectToViewportRelativeRect({elements:o,rect:g,offsetParent:_,strategy:s}):g),y=g.width?v.width/g.width:0,b=g.height?v.height/g.height:0,x=await(i.isElement==null?void 0:i.isElement(_))&&await(i.getScale==null?void 0:i.getScale(_))||{x:y||b||1,y:b||y||1};return{top:(h.top-v.top+p.top)/x.y,bottom:(v.bottom-h.bottom+p.bottom)/x.y,left:(h.left-v.left+p.left)/x.x,right:(v.right-h.right+p.right)/x.x}}var gv=50,_v=async(e,t,n)=>{let{placement:r=`bottom`,strategy:i=`absolute`,middleware:a=[],platform:o}=n,s=o.detectOverflow?o:{...o,detectOverflow:hv},c=await(o.isRTL==null?void 0:o.isRTL(t)),l=await o.getElementRects({reference:e,floating:t,strategy:i}),{x:u,y:d}=mv(l,r,c),f=r,p=0,m={};for(let n=0;n<a.length;n++){let h=a[n];if(!h)continue;let{name:g,fn:_}=h,{x:v,y,data:b,reset:x}=await _({x:u,y:d,initialPlacement:r,placement:f,strategy:i,middlewareData:m,rects:l,platform:s,elements:{reference:e,floating:t}});u=v??u,d=y??d,m[g]={...m[g],...b},x&&p<gv&&(p++,typeof x==`object`&&(x.placement&&(f=x.placement),x.rects&&(l=x.rects===!0?await o.getElementRects({reference:e,floating:t,strategy:i}):x.rects),{x:u,y:d}=mv(l,f,c)),n=-1)}return{x:u,y:d,placement:f,strategy:i,middlewareData:m}},vv=e=>({name:`arrow`,options:e,async fn(t){let{placement:n,rects:r,platform:i,elements:a,middlewareData:o}=t,{element:s,padding:c=0}=U(e,t)||{};if(s==null)return{};let l=fv(c),u=lv(n),d=sv(u),f=await i.getDimensions(s),p=u===`y`,m=p?`top`:`left`,h=p?`bottom`:`right`,g=p?`clientHeight`:`clientWidth`,_=r.reference[d]+r.reference[u]-t[u]-r.floating[d],v=t[u]-r.reference[u],y=await(i.getOffsetParent==null?void 0:i.getOffsetParent(s)),b=y?y[g]:0;b&&await(i.isElement==null?void 0:i.isElement(y))||(b=a.floating[g]||r.floating[d]);let x=_/2-v/2,S=b/2-f[d]/2-1,C=w0(l[m],S),w=w0(l[h],S),ee=b-f[d]-w,T=b/2-f[d]/2+x,E=rv(C,T,ee),te=!o.arrow&&av(n)!=null&&T!==E&&r.reference[d]/2-(T<C?C:w)-f[d]/2<0,D=te?T<C?T-C:T-ee:0;return{[u]:t[u]+D,data:{[u]:E,centerOffset:T-E-D,...te&&{alignmentOffset:D}},reset:te}}}),yv=function(e){return e===void 0&&(e={}),{name:`flip`,options:e,async fn(t){var n,r,i;let{placement:a,middlewareData:o,rects:s,initialPlacement:c,platform:l,elements:u}=t,{mainAxis:d=!0,crossAxis:f=!0,fallbackPlacements:p,fallbackStrategy:m=`bestFit`,fallbackAxisSideDirection:h=`none`,flipAlignment:g=!0,..._}=U(e,t);if((i=o.arrow)!=null&&i.alignmentOffset)return{};let v=iv(a),y=cv(c),b=iv(c)===c,x=await(l.isRTL==null?void 0:l.isRTL(u.floating)),S=p||(b||!g?[dv(c)]:(n=c,r=dv(n),[uv(n),r,uv(r)])),C=h!==`none`;!p&&C&&S.push(...function(e,t,n,r){let i=av(e),a=function(e,t,n){return cv(e)===`y`?t===!!n?[`right`,`left`]:[`left`,`right`]:t?[`top`,`bottom`]:[`bottom`,`top`]}(e,n===`start`,r);return i&&(a=a.map(e=>e+`-`+i),t&&(a=a.concat(a.map(uv)))),a}(c,g,h,x));let w=[c,...S],ee=await l.detectOverflow(t,_),T=[],E=o.flip?.overflows||[];if(d&&T.push(ee[v]),f){let e=function(e,t,n){n===void 0&&(n=!1);let r=av(e),i=lv(e),a=sv(i),o=i===`x`?r===(n?`end`:`start`)?`right`:`left`:r===`start`?`bottom`:`top`;return t.reference[a]>t.floating[a]&&(o=dv(o)),[o,dv(o)]}(a,s,x);T.push(ee[e[0]],ee[e[1]])}if(E=[...E,{placement:a,overflows:T}],!T.every(e=>e<=0)){let e=(o.flip?.index||0)+1,t=w[e];if(t&&(f!==`alignment`||y===cv(t)||E.every(e=>cv(e.placement)!==y||e.overflows[0]>0)))return{data:{index:e,overflows:E},reset:{placement:t}};let n=E.filter(e=>e.overflows[0]<=0).sort((e,t)=>e.overflows[1]-t.overflows[1])[0]?.placement;if(n||(m===`bestFit`?n=E.filter(e=>{let t=cv(e.placement);return!C||t===y||t===`y`}).map(e=>[e.placement,e.overflows.reduce((e,t)=>e+(t>0?t:0),0)]).sort((e,t)=>e[1]-t[1])[0]?.[0]:m===`initialPlacement`&&(n=c)),a!==n)return{reset:{placement:n}}}return{}}}},bv=function(e){return e===void 0&&(e={}),{name:`hide`,options:e,async fn(t){let{rects:n,platform:r}=t,{strategy:i=`referenceHidden`,...a}=U(e,t),o=i===`escaped`,s=function(e,t){return{top:e.top-t.height,right:e.right-t.width,bottom:e.bottom-t.height,left:e.left-t.width}}(await r.detectOverflow(t,{...a,...o?{altBoundary:!0}:{elementContext:`reference`}}),o?n.floating:n.reference);return{data:{[i+`Offsets`]:s,[i]:function(e){return C0.some(t=>e[t]>=0)}(s)}}}}},xv=new Set([`left`,`top`]);async function Sv(e,t){let{placement:n,platform:r,elements:i}=e,a=await(r.isRTL==null?void 0:r.isRTL(i.floating)),o=iv(n),s=av(n),c=cv(n)===`y`,l=xv.has(o)?-1:1,u=a&&c?-1:1,d=U(t,e),f,p=0,m;return typeof d==`number`?f=d:(f=d.mainAxis||0,p=d.crossAxis||0,m=d.alignmentAxis),s&&typeof m==`number`&&(p=s===`end`?m*-1:m),c?{x:p*u,y:f*l}:{x:f*l,y:p*u}}var Cv=function(e){return e===void 0&&(e=0),{name:`offset`,options:e,async fn(t){var n;let{x:r,y:i,placement:a,middlewareData:o}=t,s=await Sv(t,e);return a===o.offset?.placement&&(n=o.arrow)!=null&&n.alignmentOffset?{}:{x:r+s.x,y:i+s.y,data:{...s,placement:a}}}}},wv=function(e){return e===void 0&&(e={}),{name:`shift`,options:e,async fn(t){let{x:n,y:r,placement:i,platform:a}=t,{mainAxis:o=!0,crossAxis:s=!1,limiter:c={fn:e=>{let{x:t,y:n}=e;return{x:t,y:n}}},...l}=U(e,t),u=await a.detectOverflow(t,l),d=cv(i),f=ov(d),p=t[f],m=t[d],h=(e,t)=>rv(t+u[e===`y`?`top`:`left`],t,t-u[e===`y`?`bottom`:`right`]);o&&(p=h(f,p)),s&&(m=h(d,m));let g=c.fn({...t,[f]:p,[d]:m});return{...g,data:{x:g.x-n,y:g.y-r,enabled:{[f]:o,[d]:s}}}}}},Tv=function(e){return e===void 0&&(e={}),{options:e,fn(t){let{placement:n,rects:r,middlewareData:i}=t,{offset:a=0,mainAxis:o=!0,crossAxis:s=!0}=U(e,t),c=cv(n),l=ov(c),u=t[l],d=t[c],f=U(a,t),{mainAxis:p=0,crossAxis:m=0}=typeof f==`number`?{mainAxis:f}:f;if(o){let e=l===`y`?`height`:`width`,t=r.reference[l]-r.floating[e]+p,n=r.reference[l]+r.reference[e]-p;u<t?u=t:u>n&&(u=n)}if(s){let e=l===`y`?`width`:`height`,t=xv.has(iv(n)),a=i.offset?.[c]||0,o=r.reference[c]-r.floating[e]+(t?a:m),s=r.reference[c]+r.reference[e]+(t?-m:a);d<o?d=o:d>s&&(d=s)}return{[l]:u,[c]:d}}}},Ev=function(e){return e===void 0&&(e={}),{name:`size`,options:e,async fn(t){let{placement:n,rects:r,platform:i,elements:a}=t,{apply:o=()=>{},...s}=U(e,t),c=await i.detectOverflow(t,s),l=iv(n),u=av(n),d=cv(n)===`y`,{width:f,height:p}=r.floating,m,h;d?(m=l,h=u===(await(i.isRTL==null?void 0:i.isRTL(a.floating))?`start`:`end`)?`left`:`right`):(h=l,m=u===`end`?`top`:`bottom`);let g=p-c.top-c.bottom,_=f-c.left-c.right,v=w0(p-c[m],g),y=w0(f-c[h],_),b=t.middlewareData.shift,x=!b,S=v,C=y;b!=null&&b.enabled.x&&(C=_),b!=null&&b.enabled.y&&(S=g),x&&!u&&(d?C=f-2*T0(c.left,c.right):S=p-2*T0(c.top,c.bottom)),await o({...t,availableWidth:C,availableHeight:S});let w=await i.getDimensions(a.floating);return f!==w.width||p!==w.height?{reset:{rects:!0}}:{}}}};function ey(){return typeof window<`u`}function ty(e){return iy(e)?(e.nodeName||``).toLowerCase():`#document`}function ny(e){var t;return(e==null||(t=e.ownerDocument)==null?void 0:t.defaultView)||window}function ry(e){return((iy(e)?e.ownerDocument:e.document)||window.document)?.documentElement}function iy(e){return ey()?e instanceof Node||e instanceof ny(e).Node:!1}function ay(e){return ey()?e instanceof Element||e instanceof ny(e).Element:!1}function oy(e){return ey()?e instanceof HTMLElement||e instanceof ny(e).HTMLElement:!1}function sy(e){return!ey()||typeof ShadowRoot>`u`?!1:e instanceof ShadowRoot||e instanceof ny(e).ShadowRoot}function cy(e){let{overflow:t,overflowX:n,overflowY:r,display:i}=by(e);return/auto|scroll|overlay|hidden|clip/.test(t+r+n)&&i!==`inline`&&i!==`contents`}function ly(e){return/^(table|td|th)$/.test(ty(e))}var uy=[`:popover-open`,`:modal`];function dy(e){if(typeof e.matches!=`function`)return!1;for(let t=0;t<uy.length;)try{if(e.matches(uy[t]))return!0;t++}catch{uy.splice(t,1)}return!1}var fy=/transform|translate|scale|rotate|perspective|filter/,py=/paint|layout|strict|content/,my=e=>!!e&&e!==`none`,hy;function gy(e){let t=ay(e)?by(e):e;return my(t.transform)||my(t.translate)||my(t.scale)||my(t.rotate)||my(t.perspective)||!vy()&&(my(t.backdropFilter)||my(t.filter))||fy.test(t.willChange||``)||py.test(t.contain||``)}function _y(e){let t=Sy(e);for(;oy(t)&&!yy(t);){if(gy(t))return t;if(dy(t))return null;t=Sy(t)}return null}function vy(){return hy??=typeof CSS<`u`&&CSS.supports&&CSS.supports(`-webkit-backdrop-filter`,`none`)}function yy(e){return/^(html|body|#document)$/.test(ty(e))}function by(e){return ny(e).getComputedStyle(e)}function xy(e){return ay(e)?{scrollLeft:e.scrollLeft,scrollTop:e.scrollTop}:{scrollLeft:e.scrollX,scrollTop:e.scrollY}}function Sy(e){if(ty(e)===`html`)return e;let t=e.assignedSlot||e.parentNode||sy(e)&&e.host||ry(e);return sy(t)?t.host:t}function Cy(e){let t=Sy(e);return yy(t)?(e.ownerDocument||e).body||ry(e):oy(t)&&cy(t)?t:Cy(t)}function wy(e,t,n){t===void 0&&(t=[]),n===void 0&&(n=!0);let r=Cy(e),i=r===e.ownerDocument?.body||r===ry(e),a=ny(r);if(i){let e=Ty(a);return t.concat(a,a.visualViewport||[],r&&cy(r)?r:[],e&&n?wy(e):[])}return t.concat(r,wy(r,[],n))}function Ty(e){return e.parent&&Object.getPrototypeOf(e.parent)?e.frameElement:null}function W(e){let t=by(e),n=parseFloat(t.width)||0,r=parseFloat(t.height)||0,i=oy(e),a=i?e.offsetWidth:n,o=i?e.offsetHeight:r,s=E0(n)!==a||E0(r)!==o;return s&&(n=a,r=o),{width:n,height:r,$:s}}function G(e){return ay(e)?e:e.contextElement}function K(e){let t=G(e);if(!oy(t))return tv(1);let n=t.getBoundingClientRect(),{width:r,height:i,$:a}=W(t),o=(a?E0(n.width):n.width)/r,s=(a?E0(n.height):n.height)/i;return{x:o&&Number.isFinite(o)?o:1,y:s&&Number.isFinite(s)?s:1}}var q=tv(0);function J(e){let t=ny(e);return!vy()||!t.visualViewport?q:{x:t.visualViewport.offsetLeft,y:t.visualViewport.offsetTop}}function Ey(e,t,n,r){t===void 0&&(t=!1),n===void 0&&(n=!1);let i=e.getBoundingClientRect(),a=G(e),o=t&&(!r||ay(r))?K(r||e):tv(1),s=function(e,t,n){return t===void 0&&(t=!1),!!n&&t&&n===ny(e)}(a,n,r)?J(a):tv(0),c=(i.left+s.x)/o.x,l=(i.top+s.y)/o.y,u=i.width/o.x,d=i.height/o.y;if(a&&r){let e=ny(a),t=ay(r)?ny(r):r,n=e,i=Ty(n);for(;i&&t!==n;){let e=K(i),t=i.getBoundingClientRect(),r=by(i),a=t.left+(i.clientLeft+parseFloat(r.paddingLeft))*e.x,o=t.top+(i.clientTop+parseFloat(r.paddingTop))*e.y;c*=e.x,l*=e.y,u*=e.x,d*=e.y,c+=a,l+=o,n=ny(i),i=Ty(n)}}return pv({width:u,height:d,x:c,y:l})}function e2(e){return e.currentCSSZoom||1}function t2(e,t){return t===void 0&&(t=e.getBoundingClientRect()),t.left+e.scrollLeft}function n2(e,t){let n=e.getBoundingClientRect();return{x:n.left+t.scrollLeft-t2(e,n),y:n.top+t.scrollTop}}function r2(e){let t=xy(e),n=e.ownerDocument.body||e,r=T0(e.scrollWidth,e.clientWidth,n.scrollWidth,n.clientWidth),i=T0(e.scrollHeight,e.clientHeight,n.scrollHeight,n.clientHeight),a=-t.scrollLeft+t2(e),o=-t.scrollTop;return by(n).direction===`rtl`&&(a+=T0(e.clientWidth,n.clientWidth)-r),{width:r,height:i,x:a,y:o}}var i2=25;function a2(e,t,n){n===void 0&&(n=`viewport`);let r=n===`layoutViewport`,i=ny(e),a=ry(e),o=i.visualViewport,s=a.clientWidth,c=a.clientHeight,l=0,u=0;if(o){let e=!vy()||t===`fixed`;r?e||(l=-o.offsetLeft,u=-o.offsetTop):(s=o.width,c=o.height,e&&(l=o.offsetLeft,u=o.offsetTop))}let d=t2(a,a.getBoundingClientRect()),f=i.document.compatMode===`BackCompat`?s-a.clientWidth:a.clientWidth-a.offsetWidth*e2(a);if(d<=0&&f>0&&f/e2(a.ownerDocument.body||a)<=i2){let e=by(a).scrollbarGutter;e&&e!==`auto`&&(s-=f)}return{width:s,height:c,x:l,y:u}}function o2(e,t,n){let r;if(t===`viewport`||t===`layoutViewport`)r=a2(e,n,t);else if(t===`document`)r=r2(ry(e));else if(ay(t))r=function(e,t){let n=Ey(e,!0,t===`fixed`),r=n.top+e.clientTop,i=n.left+e.clientLeft,a=K(e);return{width:e.clientWidth*a.x,height:e.clientHeight*a.y,x:i*a.x,y:r*a.y}}(t,n);else{let n=J(e);r={x:t.x-n.x,y:t.y-n.y,width:t.width,height:t.height}}return pv(r)}function s2(e,t){let n=t.get(e);if(n)return n;let r=wy(e,[],!1).filter(e=>ay(e)&&!yy(e)),i=null,a=by(e).position===`fixed`,o=a?Sy(e):e;for(;ay(o)&&!yy(o);){let e=by(o),t=gy(o),n=i?i.position:a?`fixed`:``;if(!t&&(n===`fixed`||n===`absolute`&&e.position===`static`)?r=r.filter(e=>e!==o):i=e,dy(o)){let e=wy(o,[],!1);r=r.filter(t=>!e.includes(t));break}o=Sy(o)}return t.set(e,r),r}function c2(e,t,n,r){let i=oy(t),a=ry(t),o=n===`fixed`,s=Ey(e,!0,o,t),c={scrollLeft:0,scrollTop:0},l=0,u=0;if((i||!o)&&((ty(t)!==`body`||cy(a))&&(c=xy(t)),i)){let e=Ey(t,!0,o,t);l=e.x+t.clientLeft,u=e.y+t.clientTop}i||(l=t2(a));let d=!i&&!o?n2(a,c):tv(0),f=ay(t)?1:e2(r);return{x:(s.left+c.scrollLeft-l-d.x)/f,y:(s.top+c.scrollTop-u-d.y)/f,width:s.width/f,height:s.height/f}}function l2(e){return by(e).position===`static`}function u2(e,t){if(!oy(e)||by(e).position===`fixed`)return null;if(t)return t(e);let n=e.offsetParent;return ry(e)===n&&(n=n.ownerDocument.body),n}function d2(e,t){let n=ny(e);if(dy(e))return n;if(!oy(e)){let t=Sy(e);for(;t&&!yy(t);){if(ay(t)&&!l2(t))return t;t=Sy(t)}return n}let r=u2(e,t);for(;r&&ly(r)&&l2(r);)r=u2(r,t);return r&&yy(r)&&l2(r)&&!gy(r)?n:r||_y(e)||n}var f2={convertOffsetParentRelativeRectToViewportRelativeRect:function(e){let{elements:t,rect:n,offsetParent:r,strategy:i}=e,a=i===`fixed`,o=ry(r);if(r===o)return n;let s={scrollLeft:0,scrollTop:0},c=tv(1),l=0,u=0,d=oy(r);if((d||!a)&&((ty(r)!==`body`||cy(o))&&(s=xy(r)),d)){let e=Ey(r);c=K(r),l=e.x+r.clientLeft*c.x,u=e.y+r.clientTop*c.y}let f=!d&&!a?n2(o,s):tv(0);return!ay(r)&&t&&(c=tv(e2(t.floating))),{width:n.width*c.x,height:n.height*c.y,x:n.x*c.x-s.scrollLeft*(d?c.x:1)+l+f.x,y:n.y*c.y-s.scrollTop*(d?c.y:1)+u+f.y}},getDocumentElement:ry,getClippingRect:function(e){let{element:t,boundary:n,rootBoundary:r,strategy:i}=e,a=[...n===`clippingAncestors`?dy(t)?[]:s2(t,this._c):[].concat(n),r],o=o2(t,a[0],i),s=o.top,c=o.right,l=o.bottom,u=o.left;for(let e=1;e<a.length;e++){let n=o2(t,a[e],i);s=T0(n.top,s),c=w0(n.right,c),l=w0(n.bottom,l),u=T0(n.left,u)}return{width:c-u,height:l-s,x:u,y:s}},getOffsetParent:d2,getElementRects:async function(e){let t=this.getOffsetParent||d2,n=await(0,this.getDimensions)(e.floating);return{reference:c2(e.reference,await t(e.floating),e.strategy,e.floating),floating:{x:0,y:0,width:n.width,height:n.height}}},getClientRects:function(e){return e.getClientRects?Array.from(e.getClientRects()):[]},getDimensions:function(e){let{width:t,height:n}=W(e);return{width:t,height:n}},getScale:K,isElement:ay,isRTL:function(e){return by(e).direction===`rtl`}};function p2(e,t){return e.x===t.x&&e.y===t.y&&e.width===t.width&&e.height===t.height}function m2(e,t,n){let r=null,i,a=ry(e);function o(){var e;clearTimeout(i),(e=r)==null||e.disconnect(),r=null}function s(n,c){n===void 0&&(n=!1),c===void 0&&(c=1),o();let l=e.getBoundingClientRect(),{left:u,top:d,width:f,height:p}=l;if(n||t(),!f||!p)return;let m=ev(d),h=ev(a.clientWidth-(u+f)),g=ev(a.clientHeight-(d+p)),_=ev(u),v={rootMargin:-m+`px `+-h+`px `+-g+`px `+-_+`px`,threshold:rv(0,c,1)||1},y=!0;function b(t){let n=t[0].intersectionRatio;if(!p2(l,e.getBoundingClientRect()))return s();if(n!==c){if(!y)return s();n?s(!1,n):i=setTimeout(()=>{s(!1,1e-7)},1e3)}y=!1}try{r=new IntersectionObserver(b,{...v,root:a.ownerDocument})}catch{r=new IntersectionObserver(b,v)}r.observe(e)}let c=ny(e),l=()=>s(n);return c.addEventListener(`resize`,l),s(!0),()=>{c.removeEventListener(`resize`,l),o()}}function h2(e,t,n,r){r===void 0&&(r={});let{ancestorScroll:i=!0,ancestorResize:a=!0,elementResize:o=typeof ResizeObserver==`function`,layoutShift:s=typeof IntersectionObserver==`function`,animationFrame:c=!1}=r,l=G(e),u=i||a?[...l?wy(l):[],...t?wy(t):[]]:[];u.forEach(e=>{i&&e.addEventListener(`scroll`,n),a&&e.addEventListener(`resize`,n)});let d=l&&s?m2(l,n,a):null,f=-1,p=null,m=-1,h=-1,g=!1;o&&(p=new ResizeObserver(e=>{let r=!1,i=!1;e.forEach(e=>{let{target:n,contentRect:a}=e;if(n!==t){r=!0,i=!0;return}g&&(g=!1,r=!0);let{width:o,height:s}=a;(o!==m||s!==h)&&(r=!0),m=o,h=s}),r&&(p&&t&&(p.unobserve(t),cancelAnimationFrame(f),f=requestAnimationFrame(()=>{var e;(e=p)==null||e.observe(t)}),g=i),n())}),l&&!c&&p.observe(l),t&&p.observe(t));let _,v=null,y=!1;c&&b();function b(){let t=Ey(e);v&&!p2(v,t)&&n(),v=t,y||(_=requestAnimationFrame(b))}return n(),()=>{var e;u.forEach(e=>{i&&e.removeEventListener(`scroll`,n),a&&e.removeEventListener(`resize`,n)}),d?.(),(e=p)==null||e.disconnect(),p=null,c&&(y=!0,cancelAnimationFrame(_))}}var g2=Cv,_2=wv,v2=yv,y2=Ev,b2=bv,x2=vv,S2=Tv,C2=(e,t,n)=>{let r=new Map,i=n??{},a={...f2,...i.platform,_c:r};return _v(e,t,{...i,platform:a})},w2=typeof document<`u`?f.useLayoutEffect:function(){};function T2(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(typeof e==`function`&&e.toString()===t.toString())return!0;let n,r,i;if(e&&t&&typeof e==`object`){if(Array.isArray(e)){if((n=e.length)!==t.length)return!1;for(r=n;r--!==0;)if(!T2(e[r],t[r]))return!1;return!0}if(i=Object.keys(e),(n=i.length)!==Object.keys(t).length)return!1;for(r=n;r--!==0;)if(!{}.hasOwnProperty.call(t,i[r]))return!1;for(r=n;r--!==0;){let n=i[r];if(!(n===`_owner`&&e.$$typeof)&&!T2(e[n],t[n]))return!1}return!0}return e!==e&&t!==t}function E2(e){return typeof window>`u`?1:(e.ownerDocument.defaultView||window).devicePixelRatio||1}function e4(e,t){let n=E2(e);return Math.round(t*n)/n}var t4={...f}.useInsertionEffect||(e=>e());function n4(e){let t=f.useRef(e);return t4(()=>{t.current=e}),t}function r4(e){e===void 0&&(e={});let{placement:t=`bottom`,strategy:n=`absolute`,middleware:r=[],platform:i,elements:{reference:a,floating:o}={},transform:s=!0,whileElementsMounted:c,open:l}=e,[u,d]=f.useState({x:0,y:0,strategy:n,placement:t,middlewareData:{},isPositioned:!1}),[p,m]=f.useState(r);T2(p,r)||m(r);let[h,g]=f.useState(null),[_,v]=f.useState(null),y=f.useCallback(e=>{e!==C.current&&(C.current=e,g(e))},[]),b=f.useCallback(e=>{e!==w.current&&(w.current=e,v(e))},[]),x=a||h,S=o||_,C=f.useRef(null),w=f.useRef(null),ee=f.useRef(u),T=c!=null,E=n4(c),te=n4({placement:t,strategy:n,middleware:p,...i&&{platform:i},open:l}),D=f.useCallback(()=>{C.current&&w.current&&C2(C.current,w.current,te.current).then(e=>{let t={...e,isPositioned:te.current.open!==!1};ne.current&&!T2(ee.current,t)&&(ee.current=t,ud.flushSync(()=>{d(t)}))})},[te]);w2(()=>{l===!1&&ee.current.isPositioned&&(ee.current.isPositioned=!1,d(e=>({...e,isPositioned:!1})))},[l]);let ne=f.useRef(!1);w2(()=>(ne.current=!0,()=>{ne.current=!1}),[]);let re=f.useRef(!1);w2(()=>{if(x&&(C.current=x),S&&(w.current=S),x&&S){if(re.current=!0,E.current)return E.current(x,S,D);D()}},[x,S,D,E,T]),w2(()=>{x&&S&&!re.current&&D(),re.current=!1},[x,S,D,T,t,n,p]);let ie=f.useMemo(()=>({reference:C,floating:w,setReference:y,setFloating:b}),[y,b]),O=f.useMemo(()=>({reference:x,floating:S}),[x,S]),ae=f.useMemo(()=>{let e={position:n,left:0,top:0};if(!O.floating)return e;let t=e4(O.floating,u.x),r=e4(O.floating,u.y);return s?{...e,transform:`translate(`+t+`px, `+r+`px)`,...E2(O.floating)>=1.5&&{willChange:`transform`}}:{position:n,left:t,top:r}},[n,s,O.floating,u.x,u.y]);return f.useMemo(()=>({...u,update:D,refs:ie,elements:O,floatingStyles:ae}),[u,D,ie,O,ae])}var i4=e=>({name:`arrow`,options:e,fn(t){let{element:n,padding:r}=typeof e==`function`?e(t):e,i=n&&function(e){return{}.hasOwnProperty.call(e,`current`)}(n)?n.current:n;return i?x2({element:i,padding:r}).fn(t):{}}}),a4=e=>(t,n)=>({...e(t),options:[t,n]}),o4=a4(g2),s4=a4(_2),c4=a4(S2),l4=a4(v2),u4=a4(y2),d4=a4(b2),f4=a4(i4),p4=Object.defineProperty,m4=(e,t)=>p4(e,`name`,{value:t,configurable:!0}),h4={Partial:`partial`,Always:`always`},g4={Flip:`flip`,Shift:`shift`},_4={Optimized:`optimized`,Always:`always`},v4=`Popper`,[y4,b4]=_d(v4),[x4,S4]=y4(v4),C4=m4(e=>{let{__scopePopper:t,children:n}=e,r=f.useRef(null),[i]=f.useState(()=>new Set),[a,o]=f.useState(void 0),s=f.useCallback(e=>{r.current=e;for(let t of i)t(e)},[i]),c=f.useCallback(e=>(i.add(e),()=>{i.delete(e)}),[i]);return v.jsx(x4,{scope:t,anchorRef:r,onAnchorChange:s,subscribeToAnchorChange:c,placementState:a,setPlacementState:o,children:n})},`Popper`),w4=`PopperAnchor`,T4=f.forwardRef(m4(function(e,t){let{__scopePopper:n,virtualRef:r,...i}=e,a=S4(w4,n),o=f.useRef(null),s=a.onAnchorChange,c=hu(t,f.useCallback(e=>{o.current=e,e&&s(e)},[s]));f.useEffect(()=>{let e=r?.current||o.current;a.anchorRef.current!==e&&s(e)});let l=a.placementState&&a3(a.placementState),u=l?.[0],d=l?.[1];return r?null:v.jsx(pd.div,{"data-radix-popper-side":u,"data-radix-popper-align":d,...i,ref:c})},`PopperAnchor`)),E4=`PopperContent`,[e3,t3]=y4(E4),n3=f.forwardRef(m4(function(e,t){let{__scopePopper:n,side:r=`bottom`,sideOffset:i=0,align:a=`center`,alignOffset:o=0,arrowPadding:s=0,avoidCollisions:c=!0,collisionBoundary:l=[],collisionPadding:u=0,collisionStrategy:d=g4.Flip,sticky:p=h4.Partial,hideWhenDetached:m=!1,updatePositionStrategy:h=_4.Optimized,onPlaced:g,..._}=e,y=S4(E4,n),[b,x]=f.useState(null),{anchorRef:S,subscribeToAnchorChange:C}=y;yd(()=>(x(S.current),C(x)),[S,C]);let[w,ee]=f.useState(null),T=hu(t,ee),[E,te]=f.useState(null),D=S0(E),ne=D?.width??0,re=D?.height??0,ie=r+(a===`center`?``:`-`+a),O=typeof u==`number`?u:{top:0,right:0,bottom:0,left:0,...u},ae=Array.isArray(l)?l:[l],oe=ae.length>0,se={padding:O,boundary:ae.filter(r3),altBoundary:oe},{refs:ce,floatingStyles:le,placement:ue,isPositioned:de,middlewareData:fe}=r4({strategy:`fixed`,placement:ie,whileElementsMounted:m4((...e)=>h2(...e,{animationFrame:h===_4.Always}),`whileElementsMounted`),elements:{reference:b},middleware:[o4({mainAxis:i+re,alignmentAxis:o}),c&&s4({mainAxis:!0,crossAxis:d===g4.Shift,...p===h4.Partial?{limiter:c4()}:{},...se}),c&&d===g4.Flip&&l4({...se}),u4({...se,apply:m4(({elements:e,rects:t,availableWidth:n,availableHeight:r})=>{let{width:i,height:a}=t.reference,o=e.floating.style;o.setProperty(`--radix-popper-available-width`,`${n}px`),o.setProperty(`--radix-popper-available-height`,`${r}px`),o.setProperty(`--radix-popper-anchor-width`,`${i}px`),o.setProperty(`--radix-popper-anchor-height`,`${a}px`)},`apply`)}),E&&f4({element:E,padding:s}),i3({arrowWidth:ne,arrowHeight:re}),m&&d4(oe?{strategy:`referenceHidden`,...se}:{strategy:`referenceHidden`,padding:se.padding,altBoundary:se.altBoundary})]}),pe=y.setPlacementState;yd(()=>(pe(ue),()=>{pe(void 0)}),[ue,pe]);let[me,he]=a3(ue),ge=Sp(g);yd(()=>{de&&ge?.()},[de,ge]);let _e=fe.arrow?.x,ve=fe.arrow?.y,k=fe.arrow?.centerOffset!==0,[A,ye]=f.useState();return yd(()=>{w&&ye(window.getComputedStyle(w).zIndex)},[w]),v.jsx(`div`,{ref:ce.setFloating,"data-radix-popper-content-wrapper":``,style:{...le,transform:de?le.transform:`translate(0, -200%)`,minWidth:`max-content`,zIndex:A,"--radix-popper-transform-origin":[fe.transformOrigin?.x,fe.transformOrigin?.y].join(` `),...fe.hide?.referenceHidden&&{visibility:`hidden`,pointerEvents:`none`}},dir:e.dir,children:v.jsx(e3,{scope:n,placedSide:me,placedAlign:he,onArrowChange:te,arrowX:_e,arrowY:ve,shouldHideArrow:k,children:v.jsx(pd.div,{"data-side":me,"data-align":he,..._,ref:T,style:{..._.style,animation:de?_.style?.animation:`none`}})})})},`PopperContent`));function r3(e){return e!==null}m4(r3,`isNotNull`);var i3=m4(e=>({name:`transformOrigin`,options:e,fn(t){let{placement:n,rects:r,middlewareData:i}=t,a=i.arrow?.centerOffset!==0,o=a?0:e.arrowWidth,s=a?0:e.arrowHeight,[c,l]=a3(n),u={start:`0%`,center:`50%`,end:`100%`}[l],d=(i.arrow?.x??0)+o/2,f=(i.arrow?.y??0)+s/2,p=``,m=``;return c===`bottom`?(p=a?u:`${d}px`,m=`${-s}px`):c===`top`?(p=a?u:`${d}px`,m=`${r.floating.height+s}px`):c===`right`?(p=`${-s}px`,m=a?u:`${f}px`):c===`left`&&(p=`${r.floating.width+s}px`,m=a?u:`${f}px`),{data:{x:p,y:m}}}}),`transformOrigin`);function a3(e){let[t,n=`center`]=e.split(`-`);return[t,n]}m4(a3,`getSideAndAlignFromPlacement`);var o3=Object.defineProperty,s3=(e,t)=>o3(e,`name`,{value:t,configurable:!0}),c3=`rovingFocusGroup.onEntryFocus`,l3={bubbles:!1,cancelable:!0},u3=`RovingFocusGroup`,[d3,Y,f3]=Sd(u3),[p3,m3]=_d(u3,[f3]),h3={Vertical:`vertical`,Horizontal:`horizontal`},g3={LTR:`ltr`,RTL:`rtl`},[_3,v3]=p3(u3),y3=f.forwardRef(s3(function(e,t){return v.jsx(d3.Provider,{scope:e.__scopeRovingFocusGroup,children:v.jsx(d3.Slot,{scope:e.__scopeRovingFocusGroup,children:v.jsx(b3,{...e,ref:t})})})},`RovingFocusGroup`)),b3=f.forwardRef(s3(function(e,t){let{__scopeRovingFocusGroup:n,orientation:r,loop:i=!1,dir:a,currentTabStopId:o,defaultCurrentTabStopId:s,onCurrentTabStopIdChange:c,onEntryFocus:l,preventScrollOnEntryFocus:u=!1,...d}=e,p=f.useRef(null),m=hu(t,p),h=vp(a),[g,_]=Sf({prop:o,defaultProp:s??null,onChange:c,caller:u3}),[y,b]=f.useState(!1),x=Sp(l),S=Y(n),C=f.useRef(!1),[w,ee]=f.useState(0);return f.useEffect(()=>{let e=p.current;if(e)return e.addEventListener(c3,x),()=>e.removeEventListener(c3,x)},[x]),v.jsx(_3,{scope:n,orientation:r,dir:h,loop:i,currentTabStopId:g,onItemFocus:f.useCallback(e=>_(e),[_]),onItemShiftTab:f.useCallback(()=>b(!0),[]),onFocusableItemAdd:f.useCallback(()=>ee(e=>e+1),[]),onFocusableItemRemove:f.useCallback(()=>ee(e=>e-1),[]),children:v.jsx(pd.div,{tabIndex:y||w===0?-1:0,"data-orientation":r,...d,ref:m,style:{outline:`none`,...e.style},onMouseDown:uf(e.onMouseDown,()=>{C.current=!0}),onFocus:uf(e.onFocus,e=>{let t=!C.current;if(e.target===e.currentTarget&&t&&!y){let t=new CustomEvent(c3,l3);if(e.currentTarget.dispatchEvent(t),!t.defaultPrevented){let e=S().filter(e=>e.focusable);E3([e.find(e=>e.active),e.find(e=>e.id===g),...e].filter(Boolean).map(e=>e.ref.current),u)}}C.current=!1}),onBlur:uf(e.onBlur,()=>b(!1))})})},`RovingFocusGroupImpl`)),x3=`RovingFocusGroupItem`,S3=f.forwardRef(s3(function(e,t){let{__scopeRovingFocusGroup:n,focusable:r=!0,active:i=!1,tabStopId:a,children:o,...s}=e,c=z(),l=a||c,u=v3(x3,n),d=u.currentTabStopId===l,p=Y(n),{onFocusableItemAdd:m,onFocusableItemRemove:h,currentTabStopId:g}=u,_=b0();return yd(()=>{if(_&&r)return m(),()=>h()},[_,r,m,h]),f.useEffect(()=>{if(!_&&r)return m(),()=>h()},[_,r,m,h]),v.jsx(d3.ItemSlot,{scope:n,id:l,focusable:r,active:i,children:v.jsx(pd.span,{tabIndex:d?0:-1,"data-orientation":u.orientation,...s,ref:t,onMouseDown:uf(e.onMouseDown,e=>{r?u.onItemFocus(l):e.preventDefault()}),onFocus:uf(e.onFocus,()=>u.onItemFocus(l)),onKeyDown:uf(e.onKeyDown,e=>{if(e.key===`Tab`&&e.shiftKey){u.onItemShiftTab();return}if(e.target!==e.currentTarget)return;let t=T3(e,u.orientation,u.dir);if(t!==void 0){if(e.metaKey||e.ctrlKey||e.altKey||e.shiftKey)return;e.preventDefault();let n=p().filter(e=>e.focusable).map(e=>e.ref.current);if(t===`last`)n.reverse();else if(t===`prev`||t===`next`){t===`prev`&&n.reverse();let r=n.indexOf(e.currentTarget);n=u.loop?e6(n,r+1):n.slice(r+1)}setTimeout(()=>E3(n))}}),children:typeof o==`function`?o({isCurrentTabStop:d,hasTabStop:g!=null}):o})})},`RovingFocusGroupItem`)),C3={ArrowLeft:`prev`,ArrowUp:`prev`,ArrowRight:`next`,ArrowDown:`next`,PageUp:`first`,Home:`first`,PageDown:`last`,End:`last`};function w3(e,t){return t===g3.RTL?e===`ArrowLeft`?`ArrowRight`:e===`ArrowRight`?`ArrowLeft`:e:e}s3(w3,`getDirectionAwareKey`);function T3(e,t,n){let r=w3(e.key,n);if(!(t===h3.Vertical&&[`ArrowLeft`,`ArrowRight`].includes(r))&&!(t===h3.Horizontal&&[`ArrowUp`,`ArrowDown`].includes(r)))return C3[r]}s3(T3,`getFocusIntent`);function E3(e,t=!1){let n=document.activeElement;for(let r of e)if(r===n||(r.focus({preventScroll:t}),document.activeElement!==n))return}s3(E3,`focusFirst`);function e6(e,t){return e.map((n,r)=>e[(t+r)%e.length])}s3(e6,`wrapArray`);var t6=Object.defineProperty,n6=(e,t)=>t6(e,`name`,{value:t,configurable:!0}),r6=`Popover`,[i6,a6]=_d(r6,[b4]),o6=b4(),[s6,c6]=i6(r6),l6=n6(e=>{let{__scopePopover:t,children:n,open:r,defaultOpen:i,onOpenChange:a,modal:o=!1}=e,s=o6(t),c=f.useRef(null),[l,u]=f.useState(!1),[d,p]=f.useState(0),[m,h]=f.useState(0),[g,_]=Sf({prop:r,defaultProp:i??!1,onChange:a,caller:r6});return v.jsx(C4,{...s,children:v.jsx(s6,{scope:t,contentId:z(),titleId:z(),descriptionId:z(),titlePresent:d>0,descriptionPresent:m>0,setTitleCount:p,setDescriptionCount:h,triggerRef:c,open:g,onOpenChange:_,onOpenToggle:f.useCallback(()=>_(e=>!e),[_]),hasCustomAnchor:l,onCustomAnchorAdd:f.useCallback(()=>u(!0),[]),onCustomAnchorRemove:f.useCallback(()=>u(!1),[]),modal:o,children:n})})},`Popover`),u6=`PopoverTrigger`,X=f.forwardRef(n6(function(e,t){let{__scopePopover:n,...r}=e,i=c6(u6,n),a=o6(n),o=hu(t,i.triggerRef),s=v.jsx(pd.button,{type:`button`,"aria-haspopup":`dialog`,"aria-expanded":i.open,"aria-controls":i.open?i.contentId:void 0,"data-state":x6(i.open),...r,ref:o,onClick:uf(e.onClick,i.onOpenToggle)});return i.hasCustomAnchor?s:v.jsx(T4,{asChild:!0,...a,children:s})},`PopoverTrigger`)),d6=`PopoverPortal`,[f6,p6]=i6(d6,{forceMount:void 0}),m6=n6(e=>{let{__scopePopover:t,forceMount:n,children:r,container:i}=e,a=c6(d6,t);return v.jsx(f6,{scope:t,forceMount:n,children:v.jsx(np,{present:n||a.open,children:v.jsx(dh,{asChild:!0,container:i,children:r})})})},`PopoverPortal`),h6=`PopoverContent`,g6=f.forwardRef(n6(function(e,t){let n=p6(h6,e.__scopePopover),{forceMount:r=n.forceMount,...i}=e,a=c6(h6,e.__scopePopover);return v.jsx(np,{present:r||a.open,children:a.modal?v.jsx(v6,{...i,ref:t}):v.jsx(y6,{...i,ref:t})})},`PopoverContent`)),_6=td(`PopoverContent.RemoveScroll`),v6=f.forwardRef(n6(function(e,t){let n=c6(h6,e.__scopePopover),r=f.useRef(null),i=hu(t,r),a=f.useRef(!1);Th();let{nodes:o,registry:s}=Sm(),c=mh();return f.useEffect(()=>{let e=r.current;if(e){let t=e.ownerDocument,n=[...c.elements].filter(e=>e.ownerDocument===t),r=u0(new Set([e,...n]),t.body),i=c.subscribe(e=>{if(e.ownerDocument===t)return r.keep(e)});return()=>{i(),r()}}},[c]),v.jsx(ph,{registry:c,children:v.jsx(t1,{as:_6,allowPinchZoom:!0,shards:f.useMemo(()=>[r,...o.map(e=>({current:e}))],[r,o]),children:v.jsx(b6,{...e,ref:i,branchNodes:o,branchRegistry:s,trapFocus:n.open,disableOutsidePointerEvents:!0,onCloseAutoFocus:uf(e.onCloseAutoFocus,e=>{e.preventDefault(),a.current||n.triggerRef.current?.focus()}),onPointerDownOutside:uf(e.onPointerDownOutside,e=>{let t=e.detail.originalEvent,n=t.button===0&&t.ctrlKey===!0,r=t.button===2||n;a.current=r},{checkForDefaultPrevented:!1}),onFocusOutside:uf(e.onFocusOutside,e=>e.preventDefault(),{checkForDefaultPrevented:!1})})})})},`PopoverContentModal`)),y6=f.forwardRef(n6(function(e,t){let n=c6(h6,e.__scopePopover),r=f.useRef(!1),i=f.useRef(!1);return v.jsx(b6,{...e,ref:t,trapFocus:!1,disableOutsidePointerEvents:!1,onCloseAutoFocus:t=>{e.onCloseAutoFocus?.(t),t.defaultPrevented||(r.current||n.triggerRef.current?.focus(),t.preventDefault()),r.current=!1,i.current=!1},onInteractOutside:t=>{e.onInteractOutside?.(t),t.defaultPrevented||(r.current=!0,t.detail.originalEvent.type===`pointerdown`&&(i.current=!0));let a=t.target;n.triggerRef.current?.contains(a)&&t.preventDefault(),t.detail.originalEvent.type===`focusin`&&i.current&&t.preventDefault()}})},`PopoverContentNonModal`)),b6=f.forwardRef(n6(function(e,t){let{__scopePopover:n,trapFocus:r,onOpenAutoFocus:i,onCloseAutoFocus:a,disableOutsidePointerEvents:o,onEscapeKeyDown:s,onPointerDownOutside:c,onFocusOutside:l,onInteractOutside:u,"aria-describedby":d,branchNodes:p,branchRegistry:m,...h}=e,g=c6(h6,n),_=o6(n),[y,b]=f.useState(null),x=hu(t,b);return Cm(y),v.jsx(xm,{registry:m,children:v.jsx(ym,{asChild:!0,loop:!0,trapped:r,branches:p,onMountAutoFocus:i,onUnmountAutoFocus:a,children:v.jsx(im,{asChild:!0,disableOutsidePointerEvents:o,onInteractOutside:u,onEscapeKeyDown:s,onPointerDownOutside:c,onFocusOutside:l,onDismiss:()=>g.onOpenChange(!1),deferPointerDownOutside:!0,children:v.jsx(n3,{"data-state":x6(g.open),role:`dialog`,id:g.contentId,"aria-labelledby":g.titlePresent?g.titleId:void 0,"aria-describedby":g.descriptionPresent?S6(d,g.descriptionId):d,..._,...h,ref:x,style:{...h.style,"--radix-popover-content-transform-origin":`var(--radix-popper-transform-origin)`,"--radix-popover-content-available-width":`var(--radix-popper-available-width)`,"--radix-popover-content-available-height":`var(--radix-popper-available-height)`,"--radix-popover-trigger-width":`var(--radix-popper-anchor-width)`,"--radix-popover-trigger-height":`var(--radix-popper-anchor-height)`}})})})})},`PopoverContentImpl`));function x6(e){return e?`open`:`closed`}n6(x6,`getState`);function S6(...e){let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of String(n).trim().split(/\s+/))e&&t.add(e);return t.size>0?Array.from(t).join(` `):void 0}n6(S6,`concatAriaDescribedby`);var C6=Object.defineProperty,Z=(e,t)=>C6(e,`name`,{value:t,configurable:!0}),w6={Automatic:`automatic`,Manual:`manual`},T6=`Tabs`,[E6,eb]=_d(T6,[m3]),tb=m3(),[nb,rb]=E6(T6),ib=f.forwardRef(Z(function(e,t){let{__scopeTabs:n,value:r,onValueChange:i,defaultValue:a,orientation:o=`horizontal`,dir:s,activationMode:c=w6.Automatic,...l}=e,u=vp(s),[d,f]=Sf({prop:r,onChange:i,defaultProp:a??``,caller:T6});return v.jsx(nb,{scope:n,baseId:z(),value:d,onValueChange:f,orientation:o,dir:u,activationMode:c,children:v.jsx(pd.div,{dir:u,"data-orientation":o,...l,ref:t})})},`Tabs`)),ab=`TabsList`,ob=f.forwardRef(Z(function(e,t){let{__scopeTabs:n,loop:r=!0,...i}=e,a=rb(ab,n),o=tb(n);return v.jsx(y3,{asChild:!0,...o,orientation:a.orientation,dir:a.dir,loop:r,children:v.jsx(pd.div,{role:`tablist`,"aria-orientation":a.orientation,...i,ref:t})})},`TabsList`)),sb=`TabsTrigger`,cb=f.forwardRef(Z(function(e,t){let{__scopeTabs:n,value:r,disabled:i=!1,...a}=e,o=rb(sb,n),s=tb(n),c=db(o.baseId,r),l=fb(o.baseId,r),u=r===o.value;return v.jsx(S3,{asChild:!0,...s,focusable:!i,active:u,children:v.jsx(pd.button,{type:`button`,role:`tab`,"aria-selected":u,"aria-controls":l,"data-state":u?`active`:`inactive`,"data-disabled":i?``:void 0,disabled:i,id:c,...a,ref:t,onMouseDown:uf(e.onMouseDown,e=>{!i&&e.button===0&&e.ctrlKey===!1?(e.currentTarget.focus(),o.onValueChange(r)):e.preventDefault()}),onKeyDown:uf(e.onKeyDown,e=>{i||e.target!==e.currentTarget||[` `,`Enter`].includes(e.key)&&o.onValueChange(r)}),onFocus:uf(e.onFocus,()=>{let e=o.activationMode!==w6.Manual;!u&&!i&&e&&o.onValueChange(r)})})})},`TabsTrigger`)),lb=`TabsContent`,ub=f.forwardRef(Z(function(e,t){let{__scopeTabs:n,value:r,forceMount:i,children:a,...o}=e,s=rb(lb,n),c=db(s.baseId,r),l=fb(s.baseId,r),u=r===s.value,d=f.useRef(u);return f.useEffect(()=>{let e=requestAnimationFrame(()=>d.current=!1);return()=>cancelAnimationFrame(e)},[]),v.jsx(np,{present:i||u,children:({present:n})=>v.jsx(pd.div,{"data-state":u?`active`:`inactive`,"data-orientation":s.orientation,role:`tabpanel`,"aria-labelledby":c,hidden:!n,id:l,tabIndex:0,...o,ref:t,style:{...e.style,animationDuration:d.current?`0s`:void 0},children:n&&a})})},`TabsContent`));function db(e,t){return`${e}-trigger-${t}`}Z(db,`makeTriggerId`);function fb(e,t){return`${e}-content-${t}`}Z(fb,`makeContentId`);var pb={signIn:{en:`Sign in`,ja:`ログイン`,zh:`登录`},signOut:{en:`Sign out`,ja:`ログアウト`,zh:`退出登录`},needsSignIn:{en:`Sign in to see this page.`,ja:`このページを見るにはログインしてください。`,zh:`请登录后查看此页面。`},useToken:{en:`Use a token instead`,ja:`代わりにトークンを使う`,zh:`改用令牌`},account:{en:`Account`,ja:`アカウント`,zh:`账号`},roles:{en:`Roles`,ja:`ロール`,zh:`角色`},noRole:{en:`You are signed in, but have no role here. Ask the people who run headwater for one, then sign in again.`,ja:`ログインしていますが、ロールがありません。headwater の管理者に付与を依頼し、もう一度ログインしてください。`,zh:`您已登录，但还没有角色。请向 headwater 的管理员申请，然后重新登录。`},signOutFailed:{en:`You are still signed in: the server did not respond.`,ja:`サーバーが応答しないため、ログアウトできませんでした。`,zh:`服务器没有响应，您仍处于登录状态。`}},mb=e=>pb[e][uo];function hb(){let{data:e,isPending:t}=sn({queryKey:[`account`],queryFn:To,staleTime:5e3});return{account:e,loading:t}}function gb({url:e}){return v.jsx(`button`,{className:`sign-in`,onClick:()=>function(e){yo.set(``),location.assign(`${e}?next=${encodeURIComponent(location.search+location.hash)}`)}(e),children:mb(`signIn`)})}function _b(){let{mutate:e,isPending:t,isError:n}=cn({mutationFn:ns,networkMode:`always`});return v.jsxs(v.Fragment,{children:[v.jsx(`button`,{onClick:()=>e(),disabled:t,children:mb(`signOut`)}),n&&v.jsx(`p`,{role:`alert`,children:mb(`signOutFailed`)})]})}function vb(){let{account:e}=hb();return e?.name?v.jsxs(l6,{children:[v.jsx(X,{"aria-label":mb(`account`),title:e.name,children:v.jsx(mr,{size:16,"aria-hidden":`true`})}),v.jsx(m6,{children:v.jsxs(g6,{className:`popover account`,align:`end`,sideOffset:8,"aria-label":mb(`account`),children:[v.jsx(`b`,{children:e.name}),v.jsx(`p`,{className:`quiet`,children:e.roles.length>0?`${mb(`roles`)}: ${e.roles.join(`, `)}`:mb(`noRole`)}),v.jsx(_b,{})]})})]}):e?.signIn&&e.roles.length>0?v.jsx(gb,{url:e.signIn}):null}function yb({children:e,done:t}){let[n,r]=f.useState(``);return v.jsxs(`form`,{className:`empty`,onSubmit:e=>{e.preventDefault(),function(e){yo.set(e),lu.invalidateQueries()}(n),t?.()},children:[e,v.jsxs(`label`,{children:[P(`token`),` `,v.jsx(`input`,{type:`password`,autoFocus:!0,value:n,onChange:e=>r(e.target.value)})]}),v.jsx(`button`,{children:P(`signIn`)})]})}function bb(){let{account:e,loading:t}=hb(),[n,r]=f.useState(!1);return t?null:e?.signIn?n?v.jsx(yb,{done:()=>r(!1)}):v.jsxs(`div`,{className:`empty`,children:[v.jsx(`p`,{children:mb(`needsSignIn`)}),v.jsx(gb,{url:e.signIn}),v.jsx(`button`,{className:`instead`,onClick:()=>r(!0),children:mb(`useToken`)})]}):v.jsx(yb,{children:v.jsx(`p`,{children:P(`needsToken`)})})}function xb({reason:e,retry:t}){let{account:n}=hb(),[r,i]=f.useState(!1);if(r)return v.jsx(yb,{done:()=>{i(!1),t()}});let a=n?.expiresIn!==void 0&&n.roles.length===0;return v.jsxs(`div`,{className:`empty`,role:`alert`,children:[v.jsx(vi,{size:22,"aria-hidden":`true`}),v.jsx(`p`,{children:a?mb(`noRole`):P(`forbidden`)}),v.jsx(`p`,{className:`quiet`,children:e}),a?v.jsx(_b,{}):v.jsx(`button`,{onClick:()=>i(!0),children:P(`otherToken`)})]})}function Sb({size:e}){let[t,n]=f.useState(!1);return f.useEffect(()=>{let e=setTimeout(()=>n(!0),5e3);return()=>clearTimeout(e)},[t]),v.jsxs(v.Fragment,{children:[v.jsx(gi,{className:`spin`,size:e,"aria-hidden":`true`}),` `,P(t?`slow`:`loading`),t&&v.jsx(`button`,{onClick:()=>{n(!1),uu()},children:P(`retry`)})]})}var Cb=()=>v.jsx(`p`,{className:`empty`,role:`status`,children:v.jsx(Sb,{size:18})});function wb({list:e,size:t=100,children:n}){let[r,i]=f.useState(t);return v.jsxs(v.Fragment,{children:[n(e.slice(0,r)),e.length>r&&v.jsx(`button`,{className:`action`,onClick:()=>i(r+t),children:P(`more`,e.length-r)})]})}function Tb({error:e,retry:t}){return e instanceof rs&&e.code===`UNAUTHENTICATED`?v.jsx(bb,{}):au(e)?v.jsx(xb,{reason:e.message,retry:t}):v.jsxs(`div`,{className:`empty`,role:`alert`,children:[v.jsx(fr,{size:22,"aria-hidden":`true`}),v.jsx(`p`,{children:e.message}),v.jsx(`button`,{onClick:t,children:P(`retry`)})]})}function Eb({notes:e,busy:t}){return e.length===0&&!t?null:v.jsxs(`ul`,{className:`notes`,"aria-live":`polite`,children:[t&&v.jsx(`li`,{children:v.jsx(Sb,{size:13})}),e.map(e=>v.jsxs(`li`,{className:e.kind,title:e.title,children:[(e.kind===`gap`||e.kind===`cut`)&&v.jsx(ha,{size:13,"aria-hidden":`true`}),e.action?v.jsx(`button`,{onClick:e.action,children:e.text}):e.details?v.jsx(e8,{note:e}):e.text]},e.text))]})}function e8({note:e}){return v.jsxs(`details`,{children:[v.jsx(`summary`,{children:e.text}),v.jsx(`div`,{tabIndex:0,role:`group`,"aria-label":e.text,children:e.details?.map((e,t)=>v.jsx(`p`,{children:e.isRemedy?v.jsx(`em`,{children:e.text}):e.text},t))})]})}var t8=class extends f.Component{state={};static getDerivedStateFromError(e){return{error:e instanceof TypeError&&/import|module/i.test(e.message)?Error(P(`offline`)):e}}componentDidUpdate(e){this.state.error&&e.resetOn!==this.props.resetOn&&this.setState({error:void 0})}render(){let{error:e}=this.state;return e?v.jsx(Tb,{error:e,retry:()=>location.reload()}):this.props.children}},n8=[[`/, Ctrl+K`,`keySearch`],[`Shift+Enter`,`keyResults`],[`Tab, Enter`,`keyMove`],[`↑ ↓ → ←`,`keyTree`],[`Esc`,`keyClear`],[`?`,`keys`]];function r8(){let[e,t]=f.useState(!1);return f.useEffect(()=>{let e=e=>{e.key===`?`&&!(e.target instanceof Element&&e.target.closest(`input, textarea`))&&t(!0)};return addEventListener(`keydown`,e),()=>removeEventListener(`keydown`,e)},[]),v.jsxs(l6,{open:e,onOpenChange:t,children:[v.jsx(X,{className:`to-keys`,"aria-label":P(`keys`),title:P(`keys`),children:v.jsx(ui,{size:16,"aria-hidden":`true`})}),v.jsx(m6,{children:v.jsx(g6,{className:`popover pane`,sideOffset:8,align:`end`,"aria-label":P(`keys`),children:v.jsx(`dl`,{children:n8.map(([e,t])=>v.jsxs(f.Fragment,{children:[v.jsx(`dt`,{children:v.jsx(`kbd`,{children:e})}),v.jsx(`dd`,{children:P(t)})]},e))})})})]})}var i8=e=>/^[Q-Za-v]([\w-]{20}[AQgw]|[\w-]{31})(@.*)?$/.test(e),a8=e=>i8(e)&&/[a-z]/.test(e)&&/[A-Z]/.test(e),o8=e=>/^[g-v]/.test(e),s8={of:``,selected:``,process:``,up:1,down:1,grown:[],path:``,open:[],hidden:[],pinned:[],by:``,at:``,compare:!1,direct:!0,whole:!1,table:``,unimportant:!1,inactive:!1,production:!1,change:`DATA`,rows:``,newType:``,selectOnly:!1,deadline:``,columnUp:-1,columnDown:-1,unfolded:[],allLines:!1,trail:[],report:``,kind:``,owner:``,options:[],sort:``,descending:!1,symptom:``,about:``,tab:``,filter:``,browse:``,folder:[],find:``,tag:``,unhealthy:!1,incidents:!1};function c8(e){let t=new URLSearchParams(e),n={...s8};for(let[e,r]of Object.entries(s8)){let i=t.get(e);i!==null&&(n[e]=Array.isArray(r)?i.split(` `).filter(Boolean):typeof r==`number`?Math.min(1e3,Math.max(0,Number(i)||0)):typeof r==`boolean`?i===`true`:i)}return n}var l8=new Map;function u8(e){let t=new URLSearchParams;for(let[n,r]of Object.entries(e)){let i=s8[n],a=n===`of`||n===`about`?l8.get(e[n]):void 0;String(r)!==String(i)&&t.set(n,a??(Array.isArray(r)?r.join(` `):String(r)))}let n=t.toString();return location.pathname+(n&&`?`+n)}var d8=c8(location.search),f8=new Set;function p8(e){d8=e;for(let e of f8)e()}window.addEventListener(`popstate`,()=>p8(c8(location.search)));function Q(e,t=!1){let{columnUp:n,columnDown:r,unfolded:i}=e.selected===void 0||e.selected===d8.selected?d8:s8,a=[`of`,`selected`,`process`].some(t=>e[t]!==void 0&&e[t]!==d8[t]),o={...d8,columnUp:n,columnDown:r,unfolded:i,symptom:a?s8.symptom:d8.symptom,...e};history[t?`replaceState`:`pushState`](null,``,u8(o)),p8(o)}var m8=(e,t)=>Q({...s8,of:e,at:t,compare:!0}),h8=(e,t=``,n=!1)=>Q({...s8,of:e,selected:t,pinned:d8.pinned,at:d8.at,compare:d8.compare,direct:d8.direct,unimportant:d8.unimportant,production:d8.production},n),g8=e=>Q({...s8,deadline:e}),_8=(e,t=!1)=>Q({...s8,...e},t),v8=e=>u8({...s8,...e}),y8=e=>_8({report:e}),b8=()=>Q({...s8,by:d8.by}),x8=()=>f.useSyncExternalStore(e=>(f8.add(e),()=>f8.delete(e)),()=>d8);function S8({field:e,name:t,children:n}){let{data:r,error:i,refetch:a}=R(ss,{name:t}),o=r?.lineage.root.id,s=i instanceof rs?i.code:``,c=s===`NOT_FOUND`&&i8(t),l=!c&&[`NOT_FOUND`,`BAD_INPUT`,`AMBIGUOUS`].includes(s);return f.useEffect(()=>{o?(l8.set(o,t),Q({[e]:o},!0)):l&&_8({find:t},!0)},[o,l,e,t]),c?n:i&&!l?v.jsx(Tb,{error:i,retry:()=>void a()}):v.jsx(Cb,{})}var C8=e=>e.compare?null:e.at||null,w8=e=>`${e.node.name}: ${e.evidence}`,T8=3e4,E8=/^[\w-]{22}$/;function ex(e){let t=R(lc,e?{at:e}:{},{refresh:T8}).data?.deadlines.deadlines;return f.useMemo(()=>t?.filter(e=>e.state===`MISSED`||e.state===`AT_RISK`)??[],[t])}function tx(e,t){let n=e.cards.flatMap(e=>E8.test(e.id)?[e.id]:[]).sort(),r=R(oc,{of:n,at:C8(t)},{enabled:n.length>0,keep:!0,refresh:T8}),i=r.data?.health.unhealthy,a=ex(C8(t));return[f.useMemo(()=>{let t=new Map(i?.map(e=>[e.id,e.problems.map(w8)]));for(let{node:e,reason:n}of a)t.set(e.id,[...t.get(e.id)??[],`${e.name} ${n}`]);return e.cards.some(e=>t.has(e.id))?{...e,cards:e.cards.map(e=>t.has(e.id)?{...e,problems:t.get(e.id)}:e)}:e},[e,i,a]),r]}function nx({problems:e=[]}){if(e.length===0)return null;let t=e.join(`
`);return v.jsx(`span`,{className:`problem-mark`,role:`img`,title:t,"aria-label":t,children:v.jsx(Si,{size:15,"aria-hidden":`true`})})}var rx=f.createContext(void 0);function ix({children:e}){let{data:t}=R(ws,{},{retry:!1,refresh:3e4});return v.jsx(rx,{value:t?.tagSettings,children:e})}var ax=()=>f.useContext(rx),ox=()=>ax()?.levels??[];async function sx(e){await L(Es,{of:{id:e}}).catch(()=>void 0)}var cx=.92,lx=({label:e})=>12+16*(e.lines.length+Math.max(1,e.qualifier.length));function ux(e){let t=e.rows.length+Number(e.moreRows>0)+Number(e.copies.length>0);return lx(e)+(t>0?t*20+5:0)}function dx(e,t){let n=t?e.rows.findIndex(e=>e.id===t):-1;return n<0?22:lx(e)+2+(n+.5)*20}function fx(e){let t=new Map(e.cards.map(e=>[e.id,{card:e,node:e.id,top:0}]));for(let n of e.stacks){let e=0;for(let r of n){let{card:i}=t.get(r);t.set(r,{card:i,node:n[0],top:e}),e+=ux(i)+26}}return t}function px(e,t,n){let r=fx(e),i=new Map;for(let{card:t,node:a,top:o}of r.values()){let r=i.get(a)??{id:a,width:0,height:0,lane:e.lanes?t.region:``};i.set(a,{...r,width:Math.max(r.width,t.width),height:Math.max(r.height,o+ux(t)),...n?.[a]&&{y:n[a].y}})}let a=e.lines.map(e=>{let[t,n]=[r.get(e.from),r.get(e.to)],[i,a]=[t.top+dx(t.card,e.fromRow),n.top+dx(n.card,e.toRow)];return{from:t.node,to:n.node,fromY:i,toY:a,weight:e.weight}}),o=e.cards.some(e=>e.producers.length+e.before+e.after>0);return{nodes:[...i.values()],edges:a,options:{leastGap:o?48:32,...t&&{room:t}}}}function mx(e,t){let n=fx(e),r=new Map;for(let[e,{card:i,node:a,top:o}]of n){let{x:n,y:s,width:c}=t.nodes[a];r.set(e,{x:n,y:Math.round(s+o),width:c,height:ux(i)})}return{boxes:r,routes:e.lines.map((e,i)=>{let[a,o]=[n.get(e.from),n.get(e.to)],[s,c]=[r.get(e.from),r.get(e.to)];if(a.node===o.node){let t=s.x+s.width/2;return hx(e,[{x:t,y:s.y+s.height}],{x:t,y:c.y},{x:0,y:1})}let l=t.back[i],u=o.card.producers.length>0&&!e.toRow?10:0,d={x:s.x+(l?0:s.width),y:s.y+dx(a.card,e.fromRow)},f={x:l?c.x+c.width:c.x-u,y:c.y+dx(o.card,e.toRow)};return hx(e,[d,...t.waypoints[i]],f,{x:l?-1:1,y:0})})}}function hx(e,t,n,{x:r,y:i}){let[a,o]=[8,4.5],s={x:n.x-r*a,y:n.y-i*a},c=e=>`L${s.x+e*i*o} ${s.y+e*r*o}`;return{line:e,path:gx([...t,s]),arrow:`M${n.x} ${n.y}${c(1)}${c(-1)}Z`}}function gx(e){return e.map((t,n)=>{let r=e[n-1];if(!r)return`M${t.x} ${t.y}`;if(r.y===t.y||n%2==0)return`L${t.x} ${t.y}`;let i=(r.x+t.x)/2;return`C${i} ${r.y} ${i} ${t.y} ${t.x} ${t.y}`}).join(``)}var _x=e=>e.declared?[10,4,1,4]:e.coarse||e.status===`gone`?[6,5]:e.provisional?[1,4]:[],vx={left:28,right:20,top:16,bottom:40},yx=({width:e,height:t})=>({width:e-vx.left-vx.right,height:t-vx.top-vx.bottom});function bx(e,t){return t===0&&!e.unimportant?[]:[{kind:`info`,text:e.unimportant?P(`unimportantShown`):P(`unimportant`,t),action:()=>Q({unimportant:!e.unimportant})}]}function xx({notices:e=[]}){if(e.length===0)return null;let t=e.map(e=>e.text).join(`
`);return v.jsx(`span`,{className:`notice-mark`,role:`img`,title:t,"aria-label":t,children:v.jsx(bi,{size:14,"aria-hidden":`true`})})}function Sx({node:e}){return v.jsxs(v.Fragment,{children:[e.notices.map(({name:e,text:t,owner:n,until:r})=>v.jsxs(`p`,{className:`notice`,role:`note`,children:[t,v.jsx(`small`,{children:r?`${n} · ${P(`noticeUntil`,ho(r))}`:n})]},e)),e.hiddenBy&&v.jsx(`p`,{className:`quiet`,children:P(`hiddenBy`,e.hiddenBy.reason,e.hiddenBy.owner)})]})}var Cx=21,wx=248,Tx=10,Ex=4,e5=45,t5=(e,t,n,r)=>i=>t(i,n,r)<=e;function n5(e,t){if(t(e))return[e];let n=e.split(/(?<=[_./ :-])(?![_./ :-])/).flatMap(e=>t(e)?[e]:[...e]),r=[``];for(let e of n)t(r.at(-1)+e)?r[r.length-1]+=e:r.push(e);return r}function r5(e,t){if(t(e))return e;let n=[...e],r=e=>[...n.slice(0,Math.ceil(e/2)),`…`,...n.slice(n.length-Math.floor(e/2))].join(``),[i,a]=[1,n.length];for(;a-i>1;){let e=i+a>>1;t(r(e))?i=e:a=e}return r(i)}function i5(e){let t=e.map(e=>e.split(/(?<=[_./ :-])/)),n=Math.min(...t.map(e=>e.length)),r=e=>t.every(n=>n.at(e)===t[0].at(e)),[i,a]=[0,0];for(;i<n-1&&r(i);)i++;for(;i+a<n-1&&r(-a-1);)a++;return t.map(e=>(i>0?`…`:``)+e.slice(i,e.length-a).join(``)+(a>0?`…`:``))}function a5(e,t){let n=new Map;for(let r of e){let e=n.get(t(r));e?e.push(r):n.set(t(r),[r])}return[...n.values()].filter(e=>e.length>1)}var o5=e=>[e.prefix+e.lines.join(``),...e.qualifiers].join(`
`),s5=e=>e.split(/(?<=[./])/).at(-1)??``,c5=e=>e.replace(/[./]$/,``),l5=[e=>e.prefix?``:c5(s5(e.card.path)),e=>e.card.region,e=>e.card.system,e=>c5(e.card.path.slice(0,-s5(e.card.path).length)),e=>e.card.server,e=>e.card.detail];function u5(e){for(let t of l5)for(let n of a5(e,o5)){let e=n.map(t);new Set(e).size>1&&n.forEach((t,n)=>e[n]&&t.qualifiers.push(e[n]))}for(let t of a5(e,o5))t.sort((e,t)=>e.card.id.localeCompare(t.card.id)).forEach((e,t)=>e.qualifiers.push(`#${t+1}`))}function d5(e,t,n){let r=(e.tags.length>0?16:0)+(e.pinned?20:0)+(e.global?20:0),i=t-e5-r-(e.notices?.length?22:0),a=s5(e.path);return{card:e,room:i,prefix:n(a,12)+n(e.name,13,650)<=i&&a.length<=Tx?a:``,lines:n5(e.name,t5(i,n,13,650)),qualifiers:[]}}function f5(e,t){let n=(e,n)=>{let r=t5(e.room,t,13,650);e.lines=n5(r5(n,e=>n5(e,r).length<=Ex),r)},r=e.filter(e=>e.lines.length>Ex);for(let e of r)n(e,e.card.name);for(let e of a5(r,o5)){let t=e.map(e=>e.card.name);new Set(t).size>1&&i5(t).forEach((t,r)=>n(e[r],t))}}function p5({card:e,room:t,prefix:n,lines:r},i,a,o){let s=o(n,12)+Math.max(...r.map(e=>o(e,13,650))),c=[i.at(-1),e.summary].filter(Boolean).join(` · `),l=e=>38+o(e.name,12,e.lit?600:400)+o(e.shortType,12),u=[s+a-t,...[...i,c].map(e=>e5+o(e,12,550)),...e.rows.map(l),e.rows.length>0?150:0],d=Math.min(wx,Math.max(a,...e.rows.filter(e=>e.lit).map(l)));return Math.ceil(Math.min(d,Math.max(...u)))}function m5(e,t,n=wx){let r=e.map(e=>d5(e,n,t));f5(r,t),u5(r);let i=r.map(e=>{let r=t5(n-e5,t,12,550),i=e.qualifiers.length>0?n5(e.qualifiers.join(` · `),r):[],a=p5(e,i,n,t),o=r5(e.card.name,t5(a-18,t,Cx,650));return{...e.card,width:a,label:{prefix:e.prefix,lines:e.lines,qualifier:i,distant:o}}});for(let e of a5(i,e=>e.label.distant))i5(e.map(e=>e.name)).forEach((n,r)=>{e[r].label.distant=r5(n,t5(e[r].width-18,t,Cx,650))});for(let e of a5(i,e=>e.label.distant).flat())e.label.distant=``;return i}var h5=document.createElement(`canvas`).getContext(`2d`),g5=getComputedStyle(document.documentElement).fontFamily,_5=new Map;function v5(e,t,n=400){if(e===``)return 0;let r=`${t} ${n} ${e}`,i=_5.get(r);return i===void 0&&(h5.font=`${n} ${t}px ${g5}`,i=h5.measureText(e).width,_5.size>5e4&&_5.clear(),_5.set(r,i)),i}var y5=(e,t,n,r=400)=>r5(e,e=>v5(e,n,r)<=t);function b5({sensitivity:e}){return e?v.jsx(`i`,{className:`sensitive ${e}`,title:P(e===`possible`?`possiblySensitive`:`sensitive`)}):null}var x5=()=>v.jsx(vi,{className:`lock`,size:11,"aria-hidden":`true`}),S5=/^(pii|sensitive|confidential|personal|secret|gdpr|phi|pci)/i,C5=/^(false|no|none|0)$/i;function w5(e,t){let n=e=>e!==null&&t.indexOf(e)>=Math.floor(t.length/2),r=e.filter(e=>!C5.test(e.value??``)&&(S5.test(e.name)||n(e.level)));return r.length===0?``:r.every(e=>e.possible)?`possible`:`certain`}var T5={TABLE:pa,VIEW:_a,MATERIALIZED_VIEW:_a,TOPIC:ta,STREAM:ta,KEY_VALUE:Ca,FILE:ei,API:nr,ENDPOINT:nr,PAGE:Tn,DASHBOARD:mi,CHART:ir,METRIC:sa,MODEL:sa,GROUP:fi,DATABASE:N,WAREHOUSE:ya,COLUMN:vr,EVENT:Ca,RESTRICTED:vi};function E5({kind:e,size:t=15}){let n=T5[e]??aa;return v.jsx(n,{size:t,strokeWidth:1.75,"aria-hidden":`true`})}function e7({name:e,namespace:t=``}){let[n,r]=Sl(e);return v.jsxs(`span`,{className:`short`,title:`${t} ${e}`.trim(),children:[r,v.jsx(`small`,{children:n.replace(/[./]$/,``)||yl(t)})]})}function t7({card:{label:e,summary:t,count:n,kind:r}}){let i=e.qualifier.join(``).split(` · `),a=t.split(` · `).filter(e=>!i.includes(e)).join(` · `);return v.jsxs(v.Fragment,{children:[v.jsxs(`span`,{className:`name`,children:[v.jsx(`small`,{children:e.prefix}),v.jsx(`span`,{className:`near`,children:e.lines.map((e,t)=>v.jsx(`span`,{children:e},t))})]}),v.jsxs(`span`,{className:`quiet`,title:r===`GROUP`?P(`dataStores`,n):void 0,children:[v.jsx(`span`,{className:`qualifier`,children:e.qualifier.join(`
`)}),i[0]&&a&&` · `,a]}),e.distant&&v.jsx(`span`,{className:`distant`,children:e.distant})]})}function n7({row:e,width:t,select:n}){let r=w5(e.tags,ox()),i=t-22-(r?13:0)-(e.restricted?18:0),a=e.lit?600:400,o=v5(e.name,12,a)+8+v5(e.shortType,12)<=i;return v.jsxs(`button`,{className:e.lit?`lit`:e.status,onClick:n,title:`${e.name} ${e.type}`,children:[e.restricted&&v.jsx(x5,{}),v.jsx(`span`,{children:y5(e.name,i,12,a)}),v.jsx(b5,{sensitivity:r}),o&&v.jsx(`small`,{children:e.shortType})]})}var r7=f.memo(function({card:e,width:t,actions:n}){let r=w5(e.tags,ox());return v.jsxs(`div`,{className:`card ${e.tone} ${e.status} ${e.restricted?`restricted`:``} ${e.faded?`faded`:``}`,"data-card":e.id,"data-kind":e.kind,title:e.fullName,children:[e.producers.length>0&&v.jsx(`button`,{className:`gear`,onClick:()=>n.showProcess(e.producers[0].id),"aria-label":`${P(`producers`)} ${e.producers.map(e=>e.name).join(`, `)}`,title:e.producers.map(e=>e.name).join(`
`),children:v.jsx(aa,{size:12,"aria-hidden":`true`})}),v.jsxs(`button`,{className:`head`,style:{height:lx(e)-2},onClick:()=>n.select(e),"aria-pressed":e.tone===`selected`,children:[v.jsx(E5,{kind:e.icon}),v.jsx(t7,{card:e}),v.jsxs(`span`,{className:`marks`,children:[v.jsx(b5,{sensitivity:r}),v.jsx(xx,{notices:e.notices}),e.pinned&&v.jsx(Ei,{size:12,"aria-label":P(`pinned`)}),e.global&&v.jsx(er,{size:12,"aria-label":P(`global`)})]})]}),v.jsx(nx,{...e.problems&&{problems:e.problems}}),e.before>0&&v.jsxs(`button`,{className:`grow before`,onClick:()=>n.grow(e,`<`),"aria-label":`${P(`up`)}: ${P(`more`,e.before)}`,children:[`+`,e.before]}),e.after>0&&v.jsxs(`button`,{className:`grow after`,onClick:()=>n.grow(e,`>`),"aria-label":`${P(`down`)}: ${P(`more`,e.after)}`,children:[`+`,e.after]}),e.rows.length+e.copies.length>0&&v.jsxs(`ul`,{children:[e.rows.map(r=>v.jsx(`li`,{children:v.jsx(n7,{row:r,width:t,select:()=>n.select(e,r.id)})},r.id)),e.moreRows>0&&v.jsx(`li`,{children:v.jsx(`button`,{className:`more`,onClick:()=>n.showRows(e),children:P(`moreColumns`,e.moreRows)})}),e.copies.length>0&&v.jsx(`li`,{children:v.jsxs(`button`,{className:`more copies`,onClick:()=>n.unfold(e),title:[P(`unfold`),...e.copies.map(e=>e.name)].join(`
`),children:[v.jsx(br,{size:12,"aria-hidden":`true`}),P(`copies`,e.copies.length)]})})]})]})}),i7=`lineage-incomplete`,a7=[`GAP`,`CUT`,`DEPTH`];function o7(e){let[t,...n]=e;if(!t)return[];let r=e.flatMap((t,r)=>[...n.length>0?[{text:t.message}]:[],...t.remedy===e[r+1]?.remedy?[]:[{text:t.remedy,isRemedy:!0}]]);return[{kind:`cut`,text:n.length>0?P(`doubts`,e.length):P(`doubt`,t.message),details:r}]}function s7(...e){let t=new Map,n=new Map,r=()=>e.forEach(e=>{e.error&&e.refetch()});for(let{data:i,error:a}of e){a&&au(a)?t.set(`forbidden`,{kind:`gap`,text:`${P(`forbidden`)} (${a.message})`}):a&&t.set(`error`,{kind:`gap`,text:P(i?`stale`:`failed`,a.message),action:r}),i?.warning&&t.set(`warning`,{kind:`gap`,text:i.warning});for(let e of Object.values(i??{})){let{complete:r,truncated:i,gaps:a=[],doubts:o=[]}=e??{};for(let e of a)t.set(`region ${e.region}`,{kind:`gap`,text:P(`gap`,e.region,e.reason)});for(let e of o)a7.includes(e.kind)||n.set(e.message,e);(i||r===!1&&a.length===0)&&t.set(`cut`,{kind:`cut`,text:P(`truncated`,po(i?.reason??`LIMIT`))})}}return[...t.values(),...o7([...n.values()])]}var c7=()=>(R(cs,{}).data?.regions.length??0)>1;function l7({open:e,outdated:t,guessed:n,results:r}){if(e)return t?`wait`:n?void 0:r[0]}var u7=`recent`,d7=()=>{try{return JSON.parse(localStorage.getItem(u7)??`[]`)}catch{return[]}},f7=e=>({id:e.id,namespace:e.namespace,name:e.name,region:e.region,kind:Tl(e),path:e.__typename===`Column`?e.path:``});function p7(e){if(!e.restricted)try{localStorage.setItem(u7,JSON.stringify([f7(e),...d7().filter(t=>t.id!==e.id)].slice(0,8)))}catch{}}function m7(e){let t={tag:null,owner:null,type:null,region:null};return{text:e.replace(/(?:^|\s)(tag|owner|type|region):(\S+)/g,(e,n,r)=>(t[n]=r,``)).trim(),...t}}function h7(e,t){let n=R(bc,m7(e),{enabled:t&&e!==``,keep:!0,refresh:e=>e?.search.indexing?3e3:0}),{nodes:r=[],similar:i=[],indexing:a,pageInfo:o}=n.data?.search??{},s=[...s7(n),...a?[{kind:`cut`,text:P(`indexing`)}]:[]];return{found:function(e){let t=new Set(e.filter(e=>e.__typename===`DataStore`).map(e=>e.name.split(`.`).at(-1)));return e.filter(e=>e.__typename!==`Process`||!t.has(/([^/]+)\.sqlx?$/.exec(e.name)?.[1]??`.`))}(r.length>0?r:i).map(f7),guessed:r.length===0&&i.length>0,more:o?.hasNextPage,missing:e?s:[],isFetching:n.isFetching,awaited:n.isPlaceholderData||n.isLoading}}function g7({large:e}){let[t,n]=f.useState(``),[r,i]=f.useState(!1),[a,o]=f.useState(0),[s,c]=f.useState(!1),l=f.useRef(null),u=f.useId(),d=c7(),p=f.useDeferredValue(t.trim()),{found:m,guessed:h,more:g,missing:_,isFetching:y,awaited:b}=h7(p,r),x=p?m:d7(),S=p!==t.trim()||p!==``&&b;f.useEffect(()=>{if(!s)return;let e=l7({open:r,outdated:S,guessed:p!==``&&h,results:x});e!==`wait`&&(c(!1),C(e))}),f.useEffect(()=>{let e=e=>{let t=e.target instanceof HTMLInputElement||e.target instanceof HTMLTextAreaElement;(e.ctrlKey||e.metaKey?e.key!==`k`:e.key!==`/`||t)||(e.preventDefault(),l.current?.focus())};return addEventListener(`keydown`,e),()=>removeEventListener(`keydown`,e)},[]);function C(e){e&&(i(!1),n(``),l.current?.blur(),h8(e.id))}function w(){i(!1),n(``),l.current?.blur(),_8({find:t.trim()})}return v.jsxs(`div`,{className:e?`search large`:`search`,onBlur:e=>!e.currentTarget.contains(e.relatedTarget)&&i(!1),children:[v.jsx(ra,{size:16,"aria-hidden":`true`}),v.jsx(`input`,{ref:l,type:`search`,role:`combobox`,"aria-expanded":r,"aria-controls":u,"aria-autocomplete":`list`,"aria-label":P(`search`),"aria-activedescendant":r&&x[a]?`${u}-${a}`:void 0,placeholder:P(`search`),value:t,autoComplete:`off`,spellCheck:!1,onFocus:()=>i(!0),onChange:e=>{n(e.target.value),i(!0),o(0),c(!1)},onKeyDown:e=>{if(!(e.nativeEvent.isComposing||e.keyCode===229)){if(e.key===`ArrowDown`)o(Math.min(a+1,x.length-1));else if(e.key===`ArrowUp`)o(Math.max(a-1,0));else if(e.key===`Enter`&&e.shiftKey&&t.trim())w();else if(e.key===`Enter`&&S)c(!0);else if(e.key===`Enter`)C(x[a]);else if(e.key===`Escape`)i(!1),l.current?.blur();else return;e.preventDefault()}}}),r&&(p||x.length>0)&&v.jsxs(`div`,{className:`results`,children:[!p&&v.jsx(`p`,{className:`quiet`,children:P(`recent`)}),p&&h&&v.jsx(`p`,{className:`warning`,role:`status`,children:P(`nearNames`)}),v.jsx(`ul`,{id:u,role:`listbox`,"aria-label":P(`search`),children:x.map((e,t)=>v.jsxs(`li`,{id:`${u}-${t}`,role:`option`,"aria-selected":t===a,onMouseEnter:()=>o(t),onMouseDown:t=>{t.preventDefault(),C(e)},children:[v.jsx(E5,{kind:e.kind}),v.jsx(`span`,{children:v.jsx(_7,{text:e.path||e.name,words:m7(p).text})}),v.jsxs(`small`,{children:[e.path?`${e.name} · `:``,yl(e.namespace)]}),d&&e.region&&v.jsx(`small`,{className:`region`,children:e.region})]},e.id))}),v.jsx(Eb,{notes:_,busy:y&&x.length===0}),p&&x.length===0&&!y&&_.length===0&&v.jsx(`p`,{className:`quiet`,children:P(`noResults`,p)}),p&&v.jsx(`p`,{children:v.jsx(`button`,{className:`link`,onMouseDown:e=>e.preventDefault(),onClick:w,children:P(g?`moreResults`:`allResults`)})}),v.jsx(`p`,{className:`quiet`,children:P(`searchHint`)})]})]})}function _7({text:e,words:t}){let n=t.split(/[\s.#]+/).filter(Boolean).sort((e,t)=>t.length-e.length).map(e=>e.replace(/[\\^$*+?()[\]{}|]/g,`\\$&`));return n.length===0?e:e.split(RegExp(`(${n.join(`|`)})`,`i`)).map((e,t)=>t%2==1?v.jsx(`mark`,{children:e},t):e)}function v7(){let e=R(ol,{},{refresh:15e3}).data?.regions??[],t=e.flatMap(e=>e.sources?.map(t=>({region:e.name,source:t}))??[]);if(t.length===0)return null;let n=t.filter(e=>e.source.error),r=n.length>0?P(`sourcesFailing`,n.length):P(`sourceList`),i=n.length>0?ha:oi;return v.jsxs(l6,{children:[v.jsxs(X,{className:n.length>0?`source-state failing`:`source-state`,"aria-label":r,children:[v.jsx(i,{size:14,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:r})]}),v.jsx(m6,{children:v.jsx(g6,{className:`popover source-list`,"aria-label":P(`sourceList`),align:`end`,sideOffset:8,collisionPadding:8,children:[...n,...t.filter(e=>!e.source.error)].map(({region:t,source:n})=>v.jsx(y7,{source:n,region:e.length>1?t:``},`${t} ${n.name}`))})})]})}function y7({source:e,region:t}){let{name:n,kind:r,pulled:i,items:a,error:o,lastAttempt:s,lastSuccess:c,problems:l,problemCount:u}=e,d=[r,t,!i&&P(`sourceSent`),P(`sourceItems`,a)];return v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[n,` `,v.jsx(`small`,{children:d.filter(Boolean).join(` · `)})]}),o&&v.jsx(`p`,{className:`notice`,children:s?P(`sourceFailed`,ho(s),o):o}),v.jsx(`p`,{className:`quiet`,children:c?P(`lastSuccess`,ho(c)):P(`neverRead`)}),u>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`problems`,u)}),v.jsxs(`ul`,{children:[l.map(({where:e,line:t,reason:n},r)=>v.jsxs(`li`,{children:[v.jsx(`b`,{children:[e,t].filter(Boolean).join(`:`)}),` `,n]},r)),u>l.length&&v.jsx(`li`,{children:P(`moreProblems`,u-l.length)})]})]})]})}function b7(){let{mutate:e,error:t,variables:n,isPending:r}=cn({mutationFn:e=>e(),networkMode:`always`,onSuccess:()=>lu.invalidateQueries()});return{send:e,pending:r,failure:t&&v.jsx(Tb,{error:t,retry:()=>e(n)})}}function x7(e){let t=Math.round(e/1e3),n=Math.round(t/60);return t<60?`${t}s`:n<60?`${n}m`:`${Math.floor(n/60)}h${n%60>0?`${n%60}m`:``}`}var S7=6e4,C7=[1,5,10,15,30,60,120,180,360,720,1440].map(e=>e*S7);function w7(e,t,n){let r=C7.find(n=>(t-e)/n<8)??Math.ceil((t-e)/7/C7.at(-1))*C7.at(-1),i=n+Math.ceil((e-n)/r)*r;return Array.from({length:Math.floor((t-i)/r)+1},(e,t)=>i+t*r)}function $({to:e,...t}){return v.jsx(`a`,{...t,href:v8(e),onClick:t=>{t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||(t.preventDefault(),_8(e))}})}var T7={PARTITION:`runByPartition`,TIME:`runByTime`,OVERLAP:`runByOverlap`,JOB:`runByJob`};function E7({id:e,runId:t}){let n=R(gc,{of:{id:e},runId:t}),r=n.data?.runLineage;return v.jsxs(`div`,{className:`run-lineage`,role:`group`,"aria-label":P(`runLineage`),children:[v.jsx(`code`,{children:t}),v.jsx(Eb,{notes:s7(n),busy:n.isLoading}),r&&v.jsxs(`dl`,{children:[v.jsx(e9,{title:P(`runInputs`),children:r.run.inputs.map((e,t)=>v.jsx(t9,{data:e},t))}),v.jsx(e9,{title:P(`runOutputs`),children:r.run.outputs.map((e,t)=>v.jsx(t9,{data:e},t))}),v.jsx(e9,{title:P(`runProducers`),children:r.producers.map((e,t)=>v.jsx(n9,{run:e.writer,evidence:e.evidence,data:[e.through]},t))}),v.jsx(e9,{title:P(`runConsumers`),children:r.consumers.map((e,t)=>v.jsx(n9,{run:e.reader,evidence:e.evidence,data:e.reader.outputs},t))})]})]})}function e9({title:e,children:t}){return v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:e}),v.jsx(`dd`,{children:t.length>0?t:v.jsx(`span`,{className:`quiet`,children:P(`runNone`)})})]})}function t9({data:e}){let{partitions:t}=e,n=[t.length>3?`${t[0]} … ${t.at(-1)}`:t.join(`, `),e.basis===`JOB`&&P(`runByJob`),e.replacedAt&&P(`runReplaced`,mo(e.replacedAt))];return v.jsxs(`div`,{children:[e.nodeId?v.jsx($,{to:{of:e.nodeId},children:e.name}):e.name,` `,v.jsx(`span`,{className:`quiet`,children:n.filter(Boolean).join(` · `)})]})}function n9({run:e,evidence:t,data:n}){return v.jsxs(`div`,{title:e.runId,children:[v.jsx($,{to:{of:e.process.id},children:e.process.name}),` `,v.jsx(`span`,{className:`quiet`,children:[mo(e.startedAt),po(e.state),P(T7[t])].join(` · `)}),n.map((e,t)=>v.jsx(t9,{data:e},t))]})}function r9({id:e}){let t=R(cc,{of:{id:e},at:C8(x8())}),n=t.data?.runs,r=s7(t);return r.length===0&&(!n||n.runs.length+n.writes.length+n.tests.length===0)?null:v.jsxs(`section`,{className:`runs`,"aria-label":P(`runs`),children:[v.jsx(`h2`,{children:P(`runs`)}),v.jsx(Eb,{notes:r}),n&&v.jsx(i9,{id:e,history:n},e)]})}function i9({id:e,history:{due:t,runs:n,writes:r,tests:i}}){let[a,o]=f.useState(null),s=e=>e===null?``:P(`rowCount`,e);return v.jsxs(v.Fragment,{children:[t&&v.jsxs(`p`,{children:[P(`dueAt`,mo(t.time)),` `,v.jsx(`span`,{className:`quiet`,children:t.why})]}),v.jsxs(`ul`,{children:[n.map(t=>v.jsxs(`li`,{title:t.error??``,children:[v.jsx(`button`,{className:`link`,title:P(`runLineage`),"aria-expanded":a===t.runId,onClick:()=>o(a===t.runId?null:t.runId),children:v.jsx(`time`,{dateTime:t.startedAt,children:mo(t.startedAt)})}),v.jsxs(`span`,{className:t.state===`FAIL`||t.state===`ABORT`?`bad`:``,children:[po(t.state),t.endedAt&&` · ${x7(Date.parse(t.endedAt)-Date.parse(t.startedAt))}`]}),v.jsx(`small`,{children:s(t.rows)}),a===t.runId&&v.jsx(E7,{id:e,runId:t.runId})]},t.runId)),r.map((e,t)=>v.jsxs(`li`,{title:e.partitions.join(`
`),children:[v.jsx(`time`,{dateTime:e.time,children:mo(e.time)}),v.jsx(`span`,{children:(e.partitions.length>1?`… `:``)+(e.partitions.at(-1)??``)}),v.jsx(`small`,{children:s(e.rows)})]},t))]}),i.length>0&&v.jsx(`p`,{className:`quiet`,children:P(`testsPassed`,i.length,i.filter(e=>e.passed).length)})]})}function a9({id:e,name:t}){let[n,r]=f.useState(!1),i=R(lc,{through:{id:e}},{enabled:n}),a=i.data?.deadlines.deadlines,o=b7();return v.jsxs(`details`,{className:`settings`,onToggle:e=>r(e.currentTarget.open),children:[v.jsx(`summary`,{children:P(`deadlines`)}),v.jsx(Eb,{notes:s7(i),busy:i.isLoading}),a?.length===0&&v.jsx(`p`,{className:`quiet`,children:P(`notNeeded`)}),v.jsx(`ul`,{children:a?.map(e=>v.jsx(`li`,{children:v.jsxs(`button`,{onClick:()=>g8(e.name),children:[e.name,` `,v.jsx(`small`,{children:`${e.priority} · ${po(e.state)}`})]})},e.name+e.node.id))}),v.jsxs(`form`,{onSubmit:n=>{n.preventDefault();let r=new FormData(n.currentTarget),i=e=>r.get(e),a={at:i(`at`)||null,timeZone:i(`timeZone`),priority:i(`priority`)};o.send(()=>L(fc,{name:function(e,t){let n=e=>e.toLowerCase().replace(/[^a-z0-9._]+/g,`-`);return`${n(e).slice(-50)}-${n(t.slice(1,7))}`.replace(/^[-._]+/,``)}(t,e),of:{id:e},...a}))},children:[v.jsx(`input`,{type:`time`,name:`at`,"aria-label":P(`deadline`)}),v.jsx(`select`,{name:`priority`,defaultValue:`P2`,"aria-label":P(`priority`),children:[`P0`,`P1`,`P2`,`P3`].map(e=>v.jsx(`option`,{children:e},e))}),v.jsx(`input`,{name:`timeZone`,defaultValue:vo,"aria-label":P(`timeZone`),required:!0}),v.jsx(`button`,{className:`action`,disabled:o.pending,children:P(`markCore`)})]}),o.failure]})}function o9({id:e}){let t=x8(),n=C8(t),r=ex(n).filter(t=>t.node.id===e),i=R(oc,{of:[e],at:n},{refresh:T8}),a=R(sc,{of:{id:e},symptom:`LATE`,at:n}).data?.rootCause,o=a?.suspects.some(e=>!e.cause.kind.startsWith(`CHANGED_`)&&!e.cause.until)??!1,s=R(cc,{of:{id:e},at:n}).data?.runs,c=s!==void 0&&s.runs.length+s.writes.length>0,l=o||c||r.length>0||(a?.doubts.every(e=>e.kind!==`NO_RUNS`)??!1),u=i.data?.health.unhealthy[0]?.problems??[],d=t.symptom===`LATE`||t.symptom===`WRONG`?t.symptom:null,f=d!==null||o||u.length+r.length>0,p=R(sc,{of:{id:e},symptom:d,at:n},{enabled:f}),m=f?p.data?.rootCause:void 0,h=e=>u.some(t=>w8(t)===w8(e.cause)),g=m?.suspects??[];return v.jsxs(`section`,{className:`why`,"aria-label":P(`causes`),children:[r.map(e=>v.jsxs(`p`,{className:`problem`,role:`note`,children:[v.jsx(`b`,{children:po(e.state)}),` `,v.jsx($,{to:{deadline:e.name},children:e.name}),` `,e.reason]},e.name)),u.map((t,n)=>v.jsxs(`p`,{className:`problem`,role:`note`,children:[v.jsx(`b`,{children:po(t.kind)}),` `,t.node.id===e?t.evidence:w8(t)]},n)),v.jsx(`div`,{className:`links`,children:(l?[`LATE`,`WRONG`]:[`WRONG`]).map(e=>v.jsx(`button`,{className:`link`,"aria-pressed":d===e,onClick:()=>Q({symptom:e}),children:P(e===`LATE`?`whyLate`:`whyWrong`)},e))}),v.jsx(Eb,{notes:s7(i,...f?[p]:[])}),f&&!m&&!p.error&&v.jsx(Cb,{}),m&&g.length===0&&v.jsx(`p`,{className:`quiet`,children:P(`noSuspect`,m.examined)}),m&&g.some(e=>!h(e)||e.consequenceCount>0)&&v.jsxs(v.Fragment,{children:[v.jsxs(`h2`,{children:[P(`suspects`),` `,v.jsx(`small`,{children:P(`examined`,m.examined)})]}),v.jsx(`ol`,{children:g.map((e,t)=>v.jsx(c9,{suspect:e,brief:h(e)},`${e.cause.node.id} ${t}`))}),m.suspectCount>g.length&&v.jsx(`p`,{className:`quiet`,children:P(`moreProblems`,m.suspectCount-g.length)})]})]})}function s9({cause:e,path:t}){let n=t.filter(e=>e.__typename===`DataStore`).map(e=>e.id),r=n[0],i=n.at(-1);if(!r||!i)return h8(e.node.id);let a=e.node.__typename===`Process`?e.node.id:``;Q({of:i,path:r===i?``:r,selected:r,process:a,grown:[],trail:[],table:``,about:``,tab:``,filter:``})}function c9({suspect:e,brief:t}){let{cause:n,hops:r,why:i,consequences:a,consequenceCount:o}=e;return v.jsxs(`li`,{children:[v.jsx(`button`,{className:`link`,onClick:()=>s9(e),children:n.node.name}),v.jsx(`p`,{children:t?po(n.kind):n.evidence}),v.jsx(`p`,{className:`quiet`,children:[...r>0?[P(`hopsUp`,r)]:[],...n.node.owners,...i].join(` · `)}),o>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`consequences`,o)}),v.jsx(`ul`,{children:a.map((e,t)=>v.jsx(`li`,{children:w8(e)},t))})]})]})}var l9=({activity:e})=>e===`ACTIVE`;function u9(e,t){let{edges:n,starts:r,storeOf:i}=e,a=new Set(r);for(let[e,o]of[[`from`,`to`],[`to`,`from`]]){let s=new Map;for(let r of n.filter(t)){let t=s.get(i(r[e]));t?t.push(r):s.set(i(r[e]),[r])}let c=new Set(r);for(let t of c){let n=i(t);for(let r of s.get(n)??[])(t===n||r[e]===t||r[e]===n)&&(c.add(r[o]),a.add(r[e]).add(r[o]))}}return a}function d9(e){let t=new Map,n=e.edges.filter(e=>!l9(e));if(n.length===0)return t;let r=t=>new Set([...t].map(e.storeOf)),[i,a]=[r(u9(e,()=>!0)),r(u9(e,l9))],o=new Map([...i].map(e=>[e,new Set]));for(let t of e.edges.filter(l9))o.get(e.storeOf(t.from))?.add(e.storeOf(t.to)),o.get(e.storeOf(t.to))?.add(e.storeOf(t.from));let s=(e,{activity:n,lastRunAt:r})=>{i.has(e)&&!a.has(e)&&!t.has(e)&&t.set(e,{activity:n,lastRunAt:r})};for(let t of n.toSorted((e,t)=>(t.lastRunAt??``).localeCompare(e.lastRunAt??``)))for(let n of[t.from,t.to])s(e.storeOf(n),t);for(let[e,n]of t)for(let t of o.get(e))s(t,n);return t}function f9(e,t){let n=new Set(e.edges.flatMap(e=>[e.from,e.to]).filter(t));if(n.size===0)return n;let r=u9(e,e=>!n.has(e.from)&&!n.has(e.to));return new Set([...n,...u9(e,()=>!0)].filter(e=>!r.has(e)))}var p9={DORMANT:`dormantHint`,ONE_OFF:`oneOffHint`,ENDED:`endedHint`},m9=86400,h9=e=>e>1.9*m9?P(`everyDays`,Math.round(e/m9)):P(`every`,x7(e*1e3));function g9({id:e}){let t=R(_c,{of:{id:e}}),n=t.data?.node?.__typename===`Process`?t.data.node:void 0;return v.jsxs(v.Fragment,{children:[v.jsx(Eb,{notes:s7(t)}),n&&n.activity!==`ACTIVE`&&v.jsxs(`p`,{className:`notice`,role:`note`,children:[P(p9[n.activity]),` `,n.successor&&v.jsxs(v.Fragment,{children:[P(`successor`),` `,v.jsx($,{to:{about:n.successor.id},children:n.successor.name})]})]}),n&&n.variants.length>0&&v.jsxs(`section`,{className:`variants`,children:[v.jsxs(`h2`,{children:[P(`variants`),` `,v.jsx(`small`,{children:n.variants.length})]}),v.jsx(wb,{list:n.variants,size:5,children:e=>e.map((e,t)=>v.jsxs(`p`,{children:[v.jsx(_9,{list:e.reads}),` → `,v.jsx(_9,{list:e.writes}),v.jsx(`small`,{className:`quiet`,children:[!l9(e)&&P(e.activity),e.intervalSeconds&&h9(e.intervalSeconds),e.firstSeen&&P(`firstRunAt`,mo(e.firstSeen)),e.lastSeen&&P(`lastRunAt`,mo(e.lastSeen))].filter(Boolean).join(` · `)})]},t))})]})]})}function _9({list:e}){return e.length===0?P(`runNone`):e.map((e,t)=>v.jsxs(`span`,{title:e.name,children:[t>0&&`, `,v.jsx($,{to:{about:e.id},children:Cl(e.name)})]},e.id))}function v9({label:e,busy:t,cancel:n}){return v.jsxs(`div`,{className:`links`,children:[v.jsx(`button`,{className:`action`,disabled:t,children:e}),v.jsx(`button`,{type:`button`,className:`quiet`,onClick:n,children:P(`cancel`)})]})}function y9({label:e,name:t,optional:n,options:r,choose:i}){return v.jsxs(`label`,{children:[e,v.jsxs(`select`,{name:t,required:!n,onChange:e=>i?.(e.target.value),children:[v.jsx(`option`,{value:``,children:P(`choose`)}),r.map(([e,t])=>v.jsx(`option`,{value:e,children:t},e))]})]})}var b9=e=>`${yl(e.namespace)}, ${e.region}`;function x9({node:e,optional:t=!1}){let[n,r]=f.useState(``),[i,a]=f.useState(``),o=R(xc,{text:f.useDeferredValue(n)},{enabled:n!==``,keep:!0}),s=o.data?.search.nodes.filter(e=>e.__typename===`DataStore`).filter(t=>t.id!==e.id)??[],c=s.find(e=>e.id===i)?.columns.nodes??[],l=e.__typename===`Column`&&c.length>0;return v.jsxs(v.Fragment,{children:[v.jsxs(`label`,{children:[P(`findSource`),` `,v.jsx(`input`,{type:`search`,value:n,onChange:e=>r(e.target.value)})]}),v.jsx(y9,{label:P(t?`flowSourceIfKnown`:`flowSource`),optional:t,name:l?``:`from`,choose:a,options:s.map(e=>[e.id,`${e.name} (${b9(e)})`])}),l&&v.jsx(y9,{label:P(`column`),name:`from`,options:c.map(e=>[e.id,e.path])},i),v.jsx(Eb,{notes:s7(o)})]})}function S9({node:e}){let t=e.__typename===`Column`?`COLUMN`:`DATASTORE`,n=R(ys,{of:{id:e.id},granularity:t}),{nodes:r=[],edges:i=[]}=n.data?.lineage??{},a=r.map(e=>e.node).filter(t=>!t.restricted&&i.some(n=>n.from===t.id&&n.to===e.id));return v.jsxs(v.Fragment,{children:[v.jsx(y9,{label:P(`flowSource`),name:`from`,options:a.map(e=>[e.id,`${wl(e)} (${b9(e)})`])}),v.jsx(Eb,{notes:s7(n),busy:n.isLoading})]})}var C9={DataStore:[`FLOW`,`OWNER`,`DESCRIPTION`,`TAG`],Column:[`FLOW`,`DESCRIPTION`,`TAG`],Process:[`OWNER`,`DESCRIPTION`,`TAG`]};function w9({node:e,busy:t,save:n,cancel:r}){let i=C9[e.__typename].flatMap(e=>[`DECLARE ${e}`,`REMOVE ${e}`]),[a,o]=f.useState(i[0]),s=I(e.description)?``:e.description??``,c=t=>{let[r,i]=a.split(` `),{from:o,value:s=null,why:c=null}=Object.fromEntries(new FormData(t));n({kind:i,action:r,of:{id:e.id},from:o?{id:o}:null,value:s,why:c})};return v.jsxs(`form`,{onSubmit:e=>{e.preventDefault(),c(e.currentTarget)},children:[v.jsxs(`label`,{children:[P(`correction`),v.jsx(`select`,{autoFocus:!0,value:a,onChange:e=>o(e.target.value),children:i.map(e=>v.jsx(`option`,{value:e,children:P(e)},e))})]}),a===`DECLARE FLOW`&&v.jsx(x9,{node:e}),a===`REMOVE FLOW`&&v.jsx(S9,{node:e}),a===`DECLARE OWNER`&&v.jsxs(`label`,{children:[P(`owner`),` `,v.jsx(`input`,{name:`value`,required:!0,maxLength:80}),` `,v.jsx(`small`,{children:P(`ownerHint`)})]}),a===`REMOVE OWNER`&&v.jsx(y9,{label:P(`owner`),name:`value`,options:e.owners.map(e=>[e,e])}),a===`DECLARE DESCRIPTION`&&v.jsxs(`label`,{children:[P(`description`),` `,v.jsx(`textarea`,{name:`value`,required:!0,rows:4,defaultValue:s})]}),a===`DECLARE TAG`&&v.jsx(T9,{}),a===`REMOVE TAG`&&v.jsx(E9,{node:e}),v.jsxs(`label`,{children:[P(`why`),` `,v.jsx(`input`,{name:`why`})]}),v.jsx(v9,{label:P(`save`),busy:t,cancel:r})]})}function T9(){let e=f.useId(),t=ax(),n=new Set([...t?.definitions.map(e=>e.name)??[],...t?.levels??[]]);return v.jsxs(`label`,{children:[P(`tag`),` `,v.jsx(`input`,{name:`value`,required:!0,list:e,autoComplete:`off`}),` `,v.jsx(`small`,{children:P(`tagHint`)}),v.jsx(`datalist`,{id:e,children:[...n].map(e=>v.jsx(`option`,{value:e},e))})]})}function E9({node:e}){let t=[...e.tags,...e.__typename===`DataStore`?e.columnTags:[]],n=[...new Set(t.map(e=>e.name))];return v.jsxs(v.Fragment,{children:[v.jsx(y9,{label:P(`tag`),name:`value`,options:n.map(e=>[e,e])}),v.jsx(`small`,{children:P(`exceptionHint`)})]})}var eS={DataStore:`correct`,Column:`correctColumn`,Process:`correctProcess`};function tS(e,t){return cn({mutationFn:e=>L(bs,{change:e}),networkMode:`always`,onSuccess:async()=>{await sx(e.id),await lu.invalidateQueries(),t?.()}})}function nS({node:e,editable:t}){let{mutate:n,error:r,variables:i,isPending:a}=tS(e);return e.declarations.length===0?null:v.jsxs(`section`,{className:`declarations`,children:[v.jsx(`h2`,{children:P(`declarations`)}),v.jsx(`ul`,{children:e.declarations.map((r,i)=>v.jsxs(`li`,{children:[v.jsx(`span`,{children:iS(r,e)}),t&&v.jsx(`button`,{disabled:a,onClick:()=>n(aS(r,e)),children:P(`withdraw`)}),v.jsx(`small`,{children:[r.who,ho(r.time),r.why].filter(Boolean).join(` · `)})]},i))}),r&&v.jsx(Tb,{error:r,retry:()=>n(i)})]})}function rS({node:e}){let[t,n]=f.useState(!1),{mutate:r,error:i,variables:a,isPending:o,reset:s}=tS(e,()=>n(!1)),c=e=>{s(),n(e)};return v.jsxs(`section`,{className:`declarations`,children:[t?v.jsx(w9,{node:e,busy:o,save:r,cancel:()=>c(!1)}):v.jsxs(`button`,{className:`link`,onClick:()=>c(!0),children:[v.jsx(wi,{size:12,"aria-hidden":`true`}),` `,P(eS[e.__typename])]}),i&&v.jsx(Tb,{error:i,retry:()=>r(a)})]})}function iS(e,t){let n={FLOW:P(`declaredFlow`,[e.from?.name,e.fromColumn].filter(Boolean).join(`#`)),OWNER:P(`declaredOwner`,e.value??``),DESCRIPTION:P(`description`),TAG:P(e.removed?`tagException`:`declaredTag`,e.value??``),JOB:P(e.from?e.removed?`notSameJob`:`sameJobAs`:`ownJob`,e.of.name,e.from?.name??``)}[e.kind],r=e.column&&t.__typename!==`Column`?`${n} (${e.column})`:n;return e.removed&&e.kind!==`TAG`&&e.kind!==`JOB`?P(`removedFact`,r):r}function aS(e,{id:t,region:n,namespace:r,name:i}){return{kind:e.kind,action:`WITHDRAW`,of:e.kind===`JOB`?e.of:e.column?{region:n,namespace:r,name:i,column:e.column}:{id:t},from:e.from&&{region:e.from.region,namespace:e.from.namespace,name:e.from.name,column:e.fromColumn},value:e.value}}function oS({node:e}){let t=e.__typename===`Column`?e:void 0,n=R(ec,{of:{id:t?.dataStore.id??e.id}}),r=n.data?.flowFlags.filter(e=>!t||e.toColumn===t.path)??[],i=s7(n),a=b7(),o=({number:t},n)=>a.send(()=>L(nc,{number:t,accept:n}).then(()=>sx(e.id)));return r.length===0&&i.length===0?null:v.jsxs(`section`,{className:`flags`,"aria-label":P(`openFlags`),children:[v.jsx(`h2`,{children:P(`openFlags`)}),v.jsx(Eb,{notes:i}),r.map(e=>v.jsxs(`div`,{className:`notice`,children:[v.jsx(`b`,{children:function(e,t){let n=[e.from?.name,e.fromColumn].filter(Boolean).join(`#`),r=n?P(`flagged ${e.kind}`,n):P(`flag MISSING`);return t&&e.toColumn?`${r} (${e.toColumn})`:r}(e,!t)}),e.why&&v.jsx(`p`,{children:e.why}),v.jsx(`small`,{children:`${e.who} · ${ho(e.at)}`}),v.jsxs(`div`,{className:`links`,children:[v.jsx(`button`,{className:`link`,disabled:a.pending,title:P(e.from?`accept ${e.kind}`:`acceptOnly`),onClick:()=>o(e,!0),children:P(`accept`)}),v.jsx(`button`,{className:`link`,disabled:a.pending,onClick:()=>o(e,!1),children:P(`reject`)})]})]},e.number)),a.failure]})}function sS({node:e}){let[t,n]=f.useState(`closed`),r=b7();return v.jsxs(`section`,{className:`declarations`,children:[t===`open`?v.jsxs(v.Fragment,{children:[v.jsx(cS,{node:e,busy:r.pending,save:e=>r.send(()=>L(tc,e).then(()=>n(`sent`))),cancel:()=>n(`closed`)}),r.failure]}):v.jsxs(`button`,{className:`link`,onClick:()=>n(`open`),children:[v.jsx(ni,{size:12,"aria-hidden":`true`}),` `,P(`flagFlow`)]}),v.jsx(`p`,{className:`quiet`,role:`status`,children:t===`sent`&&P(`flagSent`)})]})}function cS({node:e,busy:t,save:n,cancel:r}){let[i,a]=f.useState(`WRONG`);return v.jsxs(`form`,{onSubmit:t=>{t.preventDefault();let{from:r,why:a}=Object.fromEntries(new FormData(t.currentTarget));n({kind:i,from:r?{id:r}:null,to:{id:e.id},why:a||null})},children:[v.jsxs(`label`,{children:[P(`flagKind`),v.jsxs(`select`,{autoFocus:!0,value:i,onChange:e=>a(e.target.value),children:[v.jsx(`option`,{value:`WRONG`,children:P(`flag WRONG`)}),v.jsx(`option`,{value:`MISSING`,children:P(`flag MISSING`)})]})]}),i===`WRONG`?v.jsx(S9,{node:e}):v.jsx(x9,{node:e,optional:!0}),v.jsxs(`label`,{children:[P(i===`WRONG`?`why`:`because`),` `,v.jsx(`input`,{name:`why`,required:i===`MISSING`})]}),v.jsx(v9,{label:P(`sendFlag`),busy:t,cancel:r})]})}function lS(e,t){let{direct:n,unimportant:r}=x8();return R(wc,{of:{id:e},asOf:t||null,dependencies:n?pl:null,unimportant:r},{enabled:e!==``})}function uS({operator:e,snippet:t},n){let r=e=>e.toLowerCase().replace(/["`[\]]/g,``).split(`.`).reverse(),[i,a]=[r(t?.split(/\s/)[0]??``),r(n)];return e===`SCAN`&&i.slice(0,a.length).every((e,t)=>e===a[t])}function dS(e,t){let n=new Set,r=!0;for(let{table:i,operators:a}of t){let t=a.some(e=>e.snippet!==null),o=new Set;for(let n of e){let e=n.inputs.some(e=>o.has(e)),r=a.some(e=>e.kind===n.operator&&e.snippet===n.snippet);(t?r&&(e||n.inputs.length===0)||e&&n.operator===`WRITE`:e||uS(n,i))&&o.add(n.number)}for(let e of o)n.add(e);r&&=t}return{way:n,exact:r}}var fS=8;function pS(e){let t=new Map(e.map(e=>[e.number,e])),n=new Set,r=e=>{let i=[];for(let a=t.get(e);a;a=t.get(a.inputs[0]??-1)){let e=n.has(a.number)&&a.inputs.length>0;if(n.add(a.number),i.push({operator:a,repeated:e,branches:e?[]:a.inputs.slice(1).map(r)}),e)break}return i},i=new Set(e.flatMap(e=>e.inputs));return e.filter(e=>!i.has(e.number)).map(e=>r(e.number))}function mS({process:e,plan:t}){let n=x8(),r=vl(n.selected)?n.selected:``,i=(lS(r,C8(n)??``).data?.lineage)?.edges.filter(t=>t.sources.some(t=>t.process?.id===e)).map(e=>e.to)??[],a=i.includes(r)?[r]:[...new Set(i)].slice(0,fS),o=an({queries:a.map(e=>{let t={of:{id:e},asOf:C8(n),dependencies:pl};return{queryKey:[`InputsOfColumn`,t],queryFn:()=>L(vs,t)}})}),s=o.flatMap(e=>e.data?.lineage??[]),c=new Map(s.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),{way:l,exact:u}=dS(t,s.flatMap(e=>e.edges).flatMap(t=>t.sources.filter(t=>t.process?.id===e).map(e=>({...e,table:c.get(t.from)?.name??``})))),d=a.flatMap(e=>c.get(e)??[]).map(e=>`path`in e?e.path:e.name);return v.jsxs(`section`,{className:`plan`,"aria-label":P(`operators`),children:[v.jsx(`h2`,{children:P(`operators`)}),v.jsx(Eb,{notes:s7(...o)}),l.size>0&&v.jsx(`p`,{className:`legend`,children:P(u?`wayOf`:`wayOfTables`,d.join(`, `))}),pS(t).map(e=>v.jsx(gS,{items:e,way:l},e[0].operator.number))]})}function hS({operator:e,snippet:t},n){let r=e===`JOIN`&&n?.snippet;return(r&&t?.startsWith(r)?t.slice(r.length).trim():t)??``}function gS({items:e,way:t}){return v.jsx(`ol`,{children:e.map(({operator:n,branches:r,repeated:i},a)=>{let o=e[a+1]?.operator,s=t.has(n.number),c=s&&o&&t.has(o.number);return v.jsxs(`li`,{className:`${s?`passed`:``} ${c?`fed`:``}`,children:[v.jsxs(`div`,{className:`operator`,title:n.snippet??``,"aria-current":s,children:[v.jsx(`b`,{children:po(n.operator)}),` `,i&&v.jsxs(`small`,{children:[P(`drawnAbove`),` `]}),v.jsx(`code`,{children:hS(n,o)})]}),v.jsx(`div`,{className:`tip`}),r.map((e,n)=>v.jsx(gS,{items:e,way:t},n))]},n.number)})})}var _S=5;function vS({node:e,editable:t,always:n}){let r=R(xs,{of:{id:e.id}}).data?.node,{mutate:i,error:a,variables:o,isPending:s}=cn({mutationFn:e=>L(bs,{change:e}),networkMode:`always`,onSuccess:()=>lu.invalidateQueries()});if(!r||r.__typename===`Column`)return null;let c=r.__typename===`Process`,l=c&&t?r.writes.flatMap(e=>e.producers):[],u=t=>e.declarations.some(e=>e.kind===`JOB`&&e.from?.name===t),d=[...new Map(l.map(e=>[e.id,e])).values()].filter(t=>t.id!==e.id&&!u(t.name)),f=d.length<=_S?d:[];if(r.reportedBy.length<2&&f.length===0&&!n)return null;let p=(e,t)=>v.jsx(`button`,{disabled:s,onClick:()=>i({kind:`JOB`,...t}),children:e});return v.jsxs(`section`,{className:`declarations`,children:[v.jsx(`h2`,{children:P(`reportedBy`)}),v.jsx(`ul`,{children:r.reportedBy.map((n,r)=>v.jsxs(`li`,{className:n.until?`history`:``,children:[v.jsxs(`span`,{children:[v.jsx(`b`,{children:P(`authority ${n.authority}`)}),` `,n.name.id===e.id?n.origin:n.name.name]}),c&&t&&n.evidence&&p(P(`splitOff`),{action:`REMOVE`,of:{id:n.name.id}}),v.jsx(`small`,{children:yS(n)})]},r))}),f.length>0&&v.jsx(`h2`,{children:P(`otherWriters`)}),v.jsx(`ul`,{children:f.map(t=>v.jsxs(`li`,{children:[v.jsx(`span`,{children:t.name}),v.jsxs(`span`,{className:`choices`,children:[p(P(`sameJob`),{action:`DECLARE`,of:{id:t.id},from:{id:e.id}}),p(P(`anotherJob`),{action:`REMOVE`,of:{id:e.id},from:{id:t.id}})]})]},t.id))}),a&&v.jsx(Tb,{error:a,retry:()=>i(o)})]})}function yS(e){let t=e.facts.filter(t=>!e.overruled.includes(t)).map(e=>P(`fact ${e}`)),n=e.until?P(`reportedUntil`,ho(e.until)):e.since&&P(`reportedSince`,ho(e.since));return[t.join(`, `),n,e.evidence].filter(Boolean).join(` · `)}var bS=new Map([...Object.entries({DATABASE:`PostgreSQL:postgres,PostgreSQL,MySQL,MariaDB,Oracle,SQL Server:sqlserver,SQL Server:mssql,SQLite,Db2,MongoDB,Cassandra,HBase,Elasticsearch,SQL`,WAREHOUSE:`Hive,Doris,StarRocks,Trino,Presto,Impala,Spark,Snowflake,BigQuery,Redshift,ClickHouse,DuckDB,Databricks,Teradata,Vertica,Iceberg,Athena:awsathena`,TOPIC:`Kafka,Pulsar,Kinesis,RabbitMQ`,KEY_VALUE:`Redis,Memcached`,FILE:`S3,S3:s3a,HDFS,Cloud Storage:gs,SFTP,FTP,OSS`,DASHBOARD:`Superset,Metabase,Grafana,Tableau,Looker`}).flatMap(([e,t])=>t.split(`,`).map(t=>{let[n=``,r=n.toLowerCase()]=t.split(`:`);return[r,{name:n,icon:e}]})),[`http`,{name:P(`web`),icon:`PAGE`}],[`https`,{name:P(`web`),icon:`PAGE`}],[`service`,{name:P(`services`),icon:`ENDPOINT`}],[`file`,{name:P(`files`),icon:`FILE`}]]),xS=e=>bS.get(e??``)??{name:e??``,icon:`GROUP`},SS=e=>/^(https?|service|file)$/.test(e??``)?``:xS(e).name,CS=({platform:e,namespace:t})=>e??/^([a-z0-9+-]+):\/\//.exec(t)?.[1]??null;function wS({id:e,tags:t}){if(t.length===0)return null;let n=t.filter(e=>e.why===null),r=t.filter(e=>e.why!==null);return v.jsxs(`section`,{className:`tag-list`,"aria-label":P(`tags`),children:[n.length>0&&v.jsx(`p`,{className:`tags`,children:n.map((e,t)=>v.jsx(TS,{tag:e},t))}),r.map((t,n)=>v.jsxs(`div`,{children:[v.jsxs(`p`,{className:`tags`,children:[v.jsx(TS,{tag:t}),v.jsx(`small`,{children:[t.possible&&P(`possible`),t.level!==t.name&&t.level,t.why].filter(Boolean).join(` · `)})]}),t.from&&v.jsx(ES,{id:e,tag:t.name})]},n))]})}function TS({tag:e}){let t=w5([e],ox())!==``;return v.jsx(`span`,{className:`${t?`red`:``} ${e.possible?`possible`:``}`,children:e.value?`${e.name}=${e.value}`:e.name})}function ES({id:e,tag:t}){let n=R(Ts,{of:{id:e},tag:t}),r=n.data?.tagged.places.find(t=>t.node.id===e)?.path.slice(0,-1)??[];return v.jsxs(v.Fragment,{children:[v.jsx(Eb,{notes:s7(n),busy:n.isLoading}),r.length>0&&v.jsx(`ol`,{"aria-label":P(`tagPath`,t),children:r.map(e=>v.jsx(`li`,{children:v.jsxs(`button`,{onClick:()=>e.__typename===`Column`?h8(e.dataStore.id,e.id):h8(e.id),children:[v.jsx(E5,{kind:eu(e),size:12}),` `,wl(e)]})},e.id))})]})}function eC(e){let t=e=>`"${e.replace(/^[\s=+@＝＋＠－-]/,`'$&`).replaceAll(`"`,`""`)}"`;return`﻿`+e.map(e=>e.map(t).join(`,`)+`\r
`).join(``)}var tC=e=>/^https?:\/\//i.test(e);function nC(...e){let t=[...e,`headwater`].filter(Boolean).join(` · `);f.useEffect(()=>(document.title=t,()=>void(document.title=`headwater`)),[t])}var rC=()=>new URL(`.`,location.origin+location.pathname).href.slice(0,-1),iC=e=>/^[\w:/.,=-]+$/.test(e)?e:`'${e.replaceAll(`'`,`'\\''`)}'`;function aC(){let[e,t]=f.useState(!1);return[e,async e=>{try{await navigator.clipboard.writeText(e)}catch{prompt(P(`copyByHand`),e);return}t(!0),setTimeout(()=>t(!1),1500)}]}function oC(){let e=iC(rC());return v.jsxs(`section`,{className:`first-steps`,children:[v.jsx(`h1`,{children:P(`nothing`)}),v.jsx(sC,{purpose:P(`stepScan`),text:`headwater scan --server ${e} .`}),v.jsx(sC,{purpose:P(`stepOpenLineage`),text:`export OPENLINEAGE_URL=${e}`}),v.jsx(sC,{purpose:P(`stepLoad`),text:`headwater load --server ${e} events.ndjson`}),v.jsx(`p`,{className:`quiet`,children:P(`stepToken`)})]})}function sC({purpose:e,text:t}){let[n,r]=aC();return v.jsxs(`div`,{role:`group`,"aria-label":e,children:[v.jsx(`p`,{children:e}),v.jsxs(`div`,{className:`command`,children:[v.jsx(`code`,{children:t}),v.jsxs(`button`,{onClick:()=>void r(t),children:[v.jsx(n?or:br,{size:14,"aria-hidden":`true`}),` `,P(n?`copied`:`copy`)]})]})]})}var cC=`notify: [{name: on-call, kind: slack, urlFile: /etc/headwater/slack.url}]`;function lC({node:{id:e,namespace:t,name:n}}){let[r,i]=f.useState(!1),a=R(pc,{of:{id:e}},{enabled:r}),o=a.data?.notificationReceivers,s=b7(),c=t=>{t.preventDefault();let n=new FormData(t.currentTarget),r={of:{id:e},receiver:n.get(`receiver`),upstream:n.has(`upstream`)};s.send(()=>L(mc,{rule:r}))};return v.jsxs(`details`,{className:`settings`,onToggle:e=>i(e.currentTarget.open),children:[v.jsx(`summary`,{children:P(`watch`)}),v.jsx(Eb,{notes:s7(a),busy:a.isLoading}),v.jsx(`ul`,{children:a.data?.notificationRules.map(({name:e,receiver:t,upstream:n})=>v.jsxs(`li`,{className:`rule`,children:[P(n?`watchedUpstream`:`watched`,t),v.jsx(`button`,{className:`link`,onClick:()=>s.send(()=>L(hc,{name:e})),children:P(`unwatch`)})]},e))}),o?.length===0&&v.jsxs(v.Fragment,{children:[v.jsx(sC,{purpose:P(`noReceivers`),text:cC}),v.jsx(sC,{purpose:P(`tryWatching`),text:[`headwater notify dry-run --upstream --server`,...[rC(),t,n].map(iC)].join(` `)})]}),o&&o.length>0&&v.jsxs(`form`,{onSubmit:c,children:[v.jsx(`select`,{name:`receiver`,"aria-label":P(`receiver`),children:o.map(e=>v.jsx(`option`,{children:e.name},e.name))}),v.jsxs(`label`,{className:`check`,children:[v.jsx(`input`,{type:`checkbox`,name:`upstream`,defaultChecked:!0}),` `,P(`alsoUpstream`)]}),v.jsx(`button`,{className:`action`,disabled:s.pending,children:P(`watch`)})]}),s.failure]})}function uC({node:e,hasFlags:t}){let n=e.__typename!==`Column`&&!e.deletedAt;return v.jsxs(v.Fragment,{children:[n&&v.jsx(lC,{node:e}),n&&v.jsx(a9,{id:e.id,name:e.name}),v.jsx(rS,{node:e}),t&&v.jsx(sS,{node:e})]})}var dC=`modulepreload`,fC=function(e,t){return new URL(e,t).href},pC={},mC={},hC=function(e){return e.pathname.endsWith(`.css`)},gC=function(e,t,n){if(t in e)return e[t];let r=n();if(!r){e[t]=void 0;return}let i=r.then(()=>{e[t]=void 0},n=>{throw delete e[t],n});return e[t]=i,i},_C=function(e,t,n){let r=Promise.resolve();if(t&&t.length>0){let e,i=document.querySelector(`meta[property=csp-nonce]`),a=i?.nonce||i?.getAttribute(`nonce`);r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r;t=fC(t,n);let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url)),o=hC(i);return gC(pC,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};let t=document.getElementsByTagName(`link`);for(let n=t.length-1;n>=0;n--){let r=t[n];e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)}}let t=o?e.styles:e.all,n=o?mC[i.href]:void 0;if(!n&&t.has(i.href))return;let r=document.createElement(`link`);if(r.rel=o?`stylesheet`:dC,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete mC[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(mC[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)};r.addEventListener(`load`,n),r.addEventListener(`error`,n)})})}).filter(e=>e!==void 0))}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0});if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}return r.then(t=>{for(let e of t||[])e.status===`rejected`&&i(e.reason);return e().catch(i)})},vC=f.lazy(()=>_C(()=>import(`./markdown-Ck47361H.js`),[],import.meta.url)),yC=/[`*[|#\n]|__|https?:/,bC=1e4,[xC,SC]=[600,8];function CC({text:e}){let[t,n]=f.useState(!1);if(!e)return null;if(I(e))return v.jsx(`p`,{className:`quiet`,children:e});let r=e.length>xC||e.split(`
`).length>SC,i=v.jsx(`p`,{className:`plain`,children:e});return v.jsxs(`div`,{className:`description`,children:[v.jsx(`div`,{className:r&&!t?`folded`:``,onFocus:()=>n(!0),children:yC.test(e)&&e.length<=bC?v.jsx(f.Suspense,{fallback:i,children:v.jsx(vC,{text:e})}):i}),r&&v.jsx(`button`,{className:`link`,"aria-expanded":t,onClick:()=>n(!t),children:P(t?`showLess`:`showAll`)})]})}function wC(e,t){let n=new Map,r=({name:e,column:t})=>{let r=t?.toLowerCase()??``,i=n.get(r)??[],a=i.find(t=>t.name===e);if(a)return a;let o={name:e,label:e,outcome:`unknown`};return n.set(r,[...i,o]),o};for(let t of e)r(t).label=t.kind??t.name;for(let e of t)r(e).outcome=e.passed?`passed`:`failed`;return n}function TC({id:e,isWritten:t}){let{filter:n}=x8(),r=f.useDeferredValue(n.trim().toLowerCase()),i=R(ls,{of:{id:e}}),a=R(us,{of:{id:e}}),o=R(al,{of:{id:e}}).data?.usage,s=i.data?.node;if(i.error&&!s)return v.jsx(Tb,{error:i.error,retry:()=>void i.refetch()});if(!s||!(`columns`in s))return v.jsx(Cb,{});let c=wC(s.tests,a.data?.runs.tests??[]),l=o?.logged?new Map(o.columns.map(e=>[e.path.toLowerCase(),e.reads])):void 0,{nodes:u,totalCount:d}=s.columns,p=e=>[e.path,e.type,e.description,...e.tags.map(e=>e.name)].join(` `).toLowerCase(),m=u.filter(e=>p(e).includes(r)),h=new Set(u.map(e=>e.path.toLowerCase())),g=[...c].flatMap(([e,t])=>h.has(e)?[]:t),_=u.some(e=>e.type),y=[...c.keys()].some(e=>h.has(e));return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`fields`,children:[v.jsx(`input`,{type:`search`,value:n,placeholder:P(`filterColumns`),"aria-label":P(`filterColumns`),onChange:e=>Q({filter:e.target.value},!0)}),r&&v.jsx(`span`,{role:`status`,children:P(`hopsOf`,m.length,u.length)})]}),v.jsx(Eb,{notes:s7(i,a)}),g.length>0&&v.jsxs(`p`,{className:`tags`,children:[P(`testsOfTable`),` `,v.jsx(ew,{tests:g})]}),v.jsx(wb,{list:m,children:n=>v.jsxs(`table`,{className:`column-list`,children:[v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{className:`name`,children:P(`name`)}),_&&v.jsx(`th`,{className:`type`,children:P(`type`)}),v.jsx(`th`,{className:`meaning`,children:P(`description`)}),y&&v.jsx(`th`,{className:`tests`,children:P(`tests`)}),l&&v.jsx(`th`,{className:`reads number`,children:P(`queries`)}),v.jsx(`th`,{className:`questions-of`,children:P(`lineage`)})]})}),v.jsx(`tbody`,{children:n.map(n=>v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[n.restricted&&v.jsx(x5,{}),` `,v.jsx($,{to:{of:e,selected:n.id},children:n.path})]}),_&&v.jsx(`td`,{className:`quiet`,children:n.type?.toLowerCase()}),v.jsxs(`td`,{className:`meaning`,children:[v.jsx(CC,{text:n.description}),v.jsx(`span`,{className:`tags`,children:n.tags.map((e,t)=>v.jsx(TS,{tag:e},t))})]}),y&&v.jsx(`td`,{children:v.jsx(`span`,{className:`tags`,children:v.jsx(ew,{tests:c.get(n.path.toLowerCase())??[]})})}),l&&v.jsx(`td`,{className:`number`,children:(l.get(n.path.toLowerCase())??0).toLocaleString(uo)}),v.jsxs(`td`,{className:`questions-of`,children:[t&&v.jsx($,{to:{of:e,selected:n.id,table:`up`},children:P(`howComputed`)}),v.jsx($,{to:{of:e,selected:n.id,table:`down`,change:`DROP`},children:P(`whatBreaks`)})]})]},n.id))})]})}),d>u.length&&v.jsx(`p`,{className:`warning`,children:P(`moreColumns`,d-u.length)}),o&&o.readsOfUnknownColumns>0&&v.jsx(`p`,{className:`warning`,children:P(`unknownColumns`,o.readsOfUnknownColumns)})]})}var EC={passed:`✓ `,failed:`✗ `,unknown:``};function ew({tests:e}){return e.map(({name:e,label:t,outcome:n},r)=>v.jsx(`span`,{className:n===`failed`?`red`:``,title:`${e}: ${P(`test ${n}`)}`,children:EC[n]+t},r))}function tw({id:e}){let t=x8(),n=R(il,{of:{id:e},granularity:vl(e)?`COLUMN`:`DATASTORE`,asOf:!t.compare&&t.at||null,unimportant:t.unimportant}),r=new Map;for(let{node:e}of n.data?.lineage.nodes??[]){let t=e.__typename===`Column`?e.dataStore:e.__typename===`DataStore`?e:void 0;t?.kind===`DASHBOARD`&&r.set(t.id,t)}let i=n.data?.lineage.nodes.find(({node:t})=>t.__typename===`Column`&&t.id===e)?.node;i?.__typename===`Column`&&r.delete(i.dataStore.id);let a=s7(n);return r.size===0&&a.length===0?null:v.jsxs(`section`,{className:`dashboards`,"aria-label":P(`dashboards`),children:[v.jsxs(`h2`,{children:[P(`dashboards`),` `,v.jsx(`small`,{children:r.size})]}),v.jsx(Eb,{notes:a}),v.jsx(wb,{list:[...r.values()].toSorted((e,t)=>e.name.localeCompare(t.name)),children:e=>v.jsx(`ul`,{children:e.map(e=>v.jsx(nw,{dashboard:e},e.id))})})]})}function nw({dashboard:e}){let t=Sl(e.name)[1];return v.jsxs(`li`,{children:[v.jsxs(`button`,{onClick:()=>h8(e.id),title:e.name,children:[v.jsx(E5,{kind:e.kind,size:13}),v.jsx(`span`,{children:t}),v.jsx(`small`,{children:e.owners.join(`, `)||P(`noOwner`)})]}),e.url&&tC(e.url)&&v.jsx(`a`,{href:e.url,target:`_blank`,rel:`noreferrer`,title:e.url,"aria-label":P(`openDashboard`,t),children:v.jsx(Tr,{size:13,"aria-hidden":`true`})})]})}var rw=e=>typeof e==`string`?e:``;function iw({node:e,past:t}){let{data:n}=R(sl,{of:{id:e.id}},{enabled:!t}),r=!t&&n?.node?.facets?.task||{},[i,a,o]=[rw(r.file),rw(r.url),rw(r.timeZone)],s=e=>e&&(o?`${e} (${o})`:e),c=[[`file`,tC(a)&&v.jsxs(`a`,{href:a,target:`_blank`,rel:`noreferrer`,children:[i||a,` `,v.jsx(Tr,{size:12,"aria-hidden":`true`})]})||i],[`schedule`,s(rw(r.schedule))],[`deadline`,s(rw(r.deadline))],[`priority`,rw(r.priority)],[`version`,rw(r.version)]].filter(([,e])=>e),l=e.tags.find(e=>e.name===i7),u=Array.isArray(r.problems)?r.problems.map(rw):[l?.value];return c.length===0&&!l?null:v.jsxs(`section`,{className:`task`,children:[v.jsx(`h2`,{children:P(`task`)}),c.length>0&&v.jsx(`dl`,{children:c.map(([e,t])=>v.jsxs(f.Fragment,{children:[v.jsx(`dt`,{children:P(e)}),v.jsx(`dd`,{children:t})]},e))}),l&&v.jsxs(`div`,{className:`notice`,role:`note`,children:[v.jsx(`b`,{children:P(`incomplete`)}),v.jsx(`ul`,{children:u.map((e,t)=>v.jsx(`li`,{children:e},t))})]})]})}var aw=864e5;function ow(e,t,n){let r=new Map(n.map(e=>[e.day,e.reads])),i=Math.max(t,...n.map(e=>Date.parse(e.day))),a=[];for(let t=Date.parse(e);t<=i;t+=aw){let e=new Date(t).toISOString().slice(0,10);a.push({day:e,reads:r.get(e)})}return a}var sw=[`TABLE`,`VIEW`,`MATERIALIZED_VIEW`],cw=5;function lw({id:e,kind:t}){let n=R(al,{of:{id:e}}),r=n.data?.usage,i=s7(n);return!r?.logged&&(!sw.includes(t)||!r&&i.length===0)?null:v.jsxs(`section`,{className:`usage`,"aria-label":P(`usage`),children:[v.jsx(`h2`,{children:P(`usage`)}),v.jsx(Eb,{notes:i}),r?.logged&&v.jsx(uw,{usage:r,now:n.dataUpdatedAt}),r?.complete&&!r.logged&&v.jsx(`p`,{className:`quiet`,children:P(`notLogged`)})]})}function uw({usage:e,now:t}){let n=ow(e.from,t,e.days),r=Math.max(1,...e.days.map(e=>e.reads)),i=P(`loggedDays`,e.days.length,n.length),a=e.columns.slice(0,cw).map(e=>`${e.path} (${e.reads.toLocaleString(uo)})`);return v.jsxs(v.Fragment,{children:[v.jsx(`div`,{className:`days`,role:`img`,"aria-label":i,children:n.map(({day:e,reads:t})=>v.jsx(`i`,{className:t===void 0?`unknown`:``,style:{height:`${100*(t??0)/r}%`},title:`${e}: ${t===void 0?P(`noLog`):t.toLocaleString(uo)}`},e))}),v.jsx(`p`,{className:`quiet`,children:i}),v.jsxs(`dl`,{children:[v.jsx(`dt`,{children:P(`queries`)}),v.jsx(`dd`,{children:e.reads.toLocaleString(uo)}),v.jsx(`dt`,{children:P(`users`)}),v.jsx(`dd`,{children:e.users.toLocaleString(uo)}),e.lastRead&&v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:P(`lastRead`)}),v.jsx(`dd`,{children:ho(e.lastRead)})]}),a.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:P(`mostRead`)}),v.jsx(`dd`,{children:a.join(`, `)+(e.columns.length>cw?` …`:``)})]})]}),e.readsOfUnknownColumns>0&&v.jsx(`p`,{className:`warning`,children:P(`unknownColumns`,e.readsOfUnknownColumns)})]})}function dw(e,t=!1){let n=R(ms,{of:e.map(e=>e.id),withDoubts:t},{enabled:e.length>0,refresh:T8});return[new Map(n.data?.health.unhealthy.map(e=>[e.id,e.problems.map(w8)])),n]}function fw({nodes:e,problems:t,inFolder:n=!1}){return e.length===0?null:v.jsxs(`table`,{className:`nodes`,children:[v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{children:P(`name`)}),v.jsx(`th`,{children:P(`kind`)}),v.jsx(`th`,{children:P(`description`)}),v.jsx(`th`,{children:P(`owner`)})]})}),v.jsx(`tbody`,{children:e.map(e=>v.jsx(mw,{node:e,problems:t?.get(e.id)??[],inFolder:n},e.id))})]})}var pw=300;function mw({node:e,problems:t,inFolder:n}){let[r,i]=Sl(e.name),a=e.__typename===`Column`?e:void 0,o=e.__typename===`DataStore`?[...e.tags,...e.columnTags]:e.tags,s=e.__typename===`DataStore`?e.columns.totalCount:0,c=[!n&&(a?i:r.replace(/[./]$/,``)),!n&&yl(e.namespace),c7()&&e.region];return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[v.jsxs(`span`,{className:`node`,children:[v.jsx(E5,{kind:eu(e)}),v.jsx($,{to:a?{about:a.dataStore.id,filter:a.path}:{about:e.id},title:e.name,children:a?.path??i}),v.jsx(b5,{sensitivity:w5(o,ox())}),v.jsx(nx,{problems:t})]}),v.jsx(`small`,{children:c.filter(Boolean).join(` · `)})]}),v.jsxs(`td`,{children:[e.__typename===`Process`?P(`job`):po(Tl(e)),v.jsx(`small`,{children:s>0?P(`columnCount`,s):a?.type})]}),v.jsx(`td`,{children:v.jsx(`span`,{className:`excerpt`,children:e.description?.slice(0,pw).replaceAll("`",``)})}),v.jsx(`td`,{children:e.owners.join(`, `)})]})}var hw=f.lazy(()=>_C(()=>import(`./sql-bc-5ksr1.js`),[],import.meta.url));function gw({id:e,named:t}){let n=R(el,{of:{id:e}}),r=n.data?.node;return r?.__typename===`Process`?v.jsxs(`section`,{className:`definition`,children:[t&&v.jsxs(`h2`,{children:[P(`producers`),` `,v.jsx($,{to:{about:e},children:r.name}),` `,v.jsx(`small`,{children:r.dialect})]}),v.jsx(iw,{node:r,past:!1}),r.unresolved.length>0&&v.jsx(`p`,{className:`warning`,children:`${P(`unresolved`)}: ${r.unresolved.join(`, `)}`}),r.sql?v.jsx(f.Suspense,{fallback:v.jsx(Cb,{}),children:v.jsx(hw,{text:r.sql})}):v.jsx(`p`,{className:`quiet`,children:P(`noSql`)})]}):v.jsx(Eb,{notes:s7(n),busy:n.isLoading})}function _w({store:e}){let t=R(ds,{of:{id:e.id}}),n=t.data?.lineage.nodes.toSorted((e,t)=>e.node.name.localeCompare(t.node.name));return v.jsxs(v.Fragment,{children:[v.jsx(Eb,{notes:s7(t),busy:t.isLoading}),n&&[`upstream`,`downstream`].map(e=>{let t=n.filter(t=>t[e]).map(e=>e.node);return v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[P(e===`upstream`?`madeOf`:`feeds`),` `,v.jsx(`small`,{children:t.length})]}),v.jsx(wb,{list:t,children:e=>v.jsx(fw,{nodes:e})})]},e)}),v.jsx(vw,{title:P(`consumers`),list:e.consumers}),e.storeKind!==`DASHBOARD`&&v.jsx(tw,{id:e.id}),v.jsx(lw,{id:e.id,kind:e.storeKind})]})}function vw({title:e,list:t}){return t.length===0?null:v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[e,` `,v.jsx(`small`,{children:t.length})]}),v.jsx(wb,{list:t.toSorted((e,t)=>e.name.localeCompare(t.name)),children:e=>v.jsx(`ul`,{children:e.map(e=>v.jsx(`li`,{children:v.jsx($,{to:{about:e.id},children:e.name})},e.id))})})]})}var yw=30,bw=864e5;function xw({node:e}){let[t]=f.useState(Date.now),n=e=>new Date(t-e*bw).toISOString().slice(0,19)+`Z`,r=R(fs,{of:{id:e.id},since:n(yw)}),i=r.data?.rootCause,a=i?.suspects.flatMap(e=>[e.cause,...e.consequences]).filter(e=>e.kind.startsWith(`CHANGED_`)).toSorted((e,t)=>Date.parse(t.since)-Date.parse(e.since)),o=s7(r);return i&&(i.suspectCount>i.suspects.length||i.suspects.some(e=>e.consequenceCount>e.consequences.length))&&o.push({kind:`cut`,text:P(`moreChanges`)}),v.jsxs(v.Fragment,{children:[v.jsx(`p`,{className:`links`,children:[1,7,yw].map(t=>v.jsx($,{to:{of:e.id,at:n(t),compare:!0},children:P(`compareDays`,t)},t))}),v.jsxs(`section`,{children:[v.jsx(`h2`,{children:P(`changesUpstream`,yw)}),v.jsx(Eb,{notes:o,busy:r.isLoading}),a?.length===0&&v.jsx(`p`,{className:`quiet`,children:P(`noneKnown`)}),v.jsx(`ul`,{className:`history-list`,children:a?.map((e,t)=>v.jsxs(`li`,{children:[v.jsx(`time`,{dateTime:e.since,children:ho(e.since)}),v.jsxs(`span`,{children:[v.jsx($,{to:{about:e.node.id},children:e.node.name}),` `,e.evidence]})]},t))})]})]})}function Sw({node:e}){let[t,n]=Sl(e.name),r=R(cc,{of:{id:e.id},at:null}).data?.runs,i=r!==void 0&&r.runs.length+r.writes.length+r.tests.length>0,a=e.tags.filter(e=>e.name!==`lineage-incomplete`&&(e.name!==`title`||e.value!==n)),o=e.tags.find(e=>e.name===i7),s=ax()!==void 0&&e.__typename===`DataStore`&&!e.deletedAt&&!e.restricted,c=e.__typename===`DataStore`&&SS(CS(e)),l=c7()&&e.region;return nC(n),v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`heading`,children:[v.jsxs(`div`,{children:[v.jsxs(`h1`,{children:[v.jsx(E5,{kind:eu(e),size:20}),` `,n]}),v.jsx(`p`,{className:`quiet`,children:[e.__typename===`Process`&&Tl(e)===`UNKNOWN`?P(`job`):po(Tl(e)),c,t.replace(/[./]$/,``),!e.restricted&&e.namespace,l].filter(Boolean).join(` · `)})]}),v.jsxs($,{className:`action primary`,to:{of:e.id},children:[v.jsx(xa,{size:14,"aria-hidden":`true`}),` `,P(`lineage`)]}),v.jsx($,{className:`action`,to:{of:e.id,table:`down`},children:P(`impact`)}),!e.restricted&&v.jsx(ww,{node:e,hasFlags:s})]}),e.deletedAt&&v.jsx(`p`,{className:`notice`,children:`${P(`deleted`)}: ${ho(e.deletedAt)}`}),e.restricted&&v.jsx(`p`,{children:P(`restrictedHint`)}),v.jsx(Sx,{node:e}),!e.restricted&&v.jsx(Cw,{node:e,runs:r}),v.jsx(CC,{text:e.description}),e.__typename===`Process`&&v.jsx(g9,{id:e.id}),!e.deletedAt&&v.jsx(o9,{id:e.id}),o&&v.jsxs(`p`,{className:`notice`,role:`note`,children:[v.jsx(`b`,{children:P(`incomplete`)}),` `,o.value]}),v.jsx(wS,{id:e.id,tags:a}),s&&v.jsx(oS,{node:e}),v.jsx(nS,{node:e,editable:!e.restricted}),v.jsx(Ew,{sections:Tw(e,i)})]})}function Cw({node:e,runs:t}){let[n,r]=[t?.runs[0],t?.writes[0]],i=e.__typename===`DataStore`?e.url:null,a=e.owners.map(e=>v.jsx($,{to:{find:`*`,owner:e},children:e},e)),o=[[`owner`,a.length>0?a:P(`noOwner`)],[`environment`,El(e)],[`lastRun`,n&&`${po(n.state)} · ${mo(n.endedAt??n.startedAt)}`],[`lastWritten`,r&&mo(r.time)],[`due`,t?.due&&v.jsx(`span`,{title:t.due.why,children:mo(t.due.time)})],[`changed`,e.updatedAt&&mo(e.updatedAt)],[`link`,i&&tC(i)?v.jsxs(`a`,{href:i,target:`_blank`,rel:`noreferrer`,children:[i,` `,v.jsx(Tr,{size:12,"aria-hidden":`true`})]}):i]];return v.jsx(`dl`,{className:`facts`,children:o.filter(([,e])=>e).map(([e,t])=>v.jsxs(`div`,{children:[v.jsx(`dt`,{children:P(e)}),v.jsx(`dd`,{children:t})]},e))})}function ww({node:e,hasFlags:t}){return v.jsxs(l6,{children:[v.jsxs(X,{className:`action`,children:[v.jsx(Cr,{size:14,"aria-hidden":`true`}),` `,P(`actions`)]}),v.jsx(m6,{children:v.jsx(g6,{className:`popover pane actions`,sideOffset:6,align:`end`,"aria-label":P(`actions`),children:v.jsx(uC,{node:e,hasFlags:t})})})]})}function Tw(e,t){let n=[],r=(e,t,r)=>{r&&n.push({key:e,title:P(t),content:r})},i=e.__typename===`DataStore`?e.partitions.nodes:[];if(e.__typename===`DataStore`){let{id:t,columns:n,producers:i}=e;r(`columns`,`columns`,n.totalCount>0&&v.jsx(TC,{id:t,isWritten:i.length>0})),r(`sql`,`sql`,i.length>0&&v.jsx(wb,{list:i,size:3,children:e=>e.map(e=>v.jsx(gw,{id:e.id,named:!0},e.id))})),r(`use`,`inputsAndReaders`,v.jsx(_w,{store:e}))}else e.__typename===`Process`&&(r(`sql`,e.sql?`sql`:`task`,v.jsx(gw,{id:e.id,named:!1})),r(`use`,`readsAndWrites`,e.reads.length+e.writes.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(vw,{title:P(`reads`),list:e.reads}),v.jsx(vw,{title:P(`writes`),list:e.writes})]})),r(`plan`,`operators`,e.plan.length>0&&v.jsx(mS,{process:e.id,plan:e.plan})));return r(`runs`,`runsTab`,(t||i.length>0)&&v.jsxs(v.Fragment,{children:[t&&v.jsx(r9,{id:e.id}),i.length>0&&v.jsxs(`section`,{children:[v.jsx(`h2`,{children:P(`partitions`)}),i.map((e,t)=>v.jsx(`div`,{children:e.name},t))]})]})),r(`history`,`history`,!e.deletedAt&&!e.restricted&&v.jsx(xw,{node:e})),r(`sources`,`reportedBy`,!e.restricted&&v.jsx(vS,{node:e,editable:!0,always:!0})),n}function Ew({sections:e}){let{tab:t}=x8(),n=e.find(e=>e.key===t)??e[0];return n?v.jsxs(ib,{value:n.key,onValueChange:e=>Q({tab:e},!0),children:[v.jsx(ob,{className:`tabs`,"aria-label":P(`details`),children:e.map(e=>v.jsx(cb,{value:e.key,children:e.title},e.key))}),e.map(e=>v.jsx(ub,{value:e.key,className:`tab`,children:e.content},e.key))]}):null}var eT=5e3;function tT(e,t){let n=JSON.stringify(e),[r,i]=f.useState({text:n,length:t}),a=r.text===n?r.length:t;return[a,()=>i({text:n,length:Math.min(eT,2*a)})]}function nT({left:e,length:t,grow:n}){return e===0?null:t>=5e3?v.jsx(`p`,{className:`warning`,children:P(`narrowDown`)}):v.jsx(`button`,{className:`action`,onClick:n,children:e===null?P(`showMore`):P(`more`,e)})}function rT({kind:e,path:t}){let[n,r]=tT([e,t],200),i=R(as,{kind:e,path:t,first:n},{keep:!0,refresh:e=>fl(e?.browse.doubts)}),a=i.data?.browse,o=a?.nodes.flatMap(e=>e.node??[])??[],[s,c]=dw(o),l=t.at(-1)??P(`tree ${e}`);if(nC(l),i.error&&!a)return v.jsx(Tb,{error:i.error,retry:()=>void i.refetch()});if(!a)return v.jsx(Cb,{});let u=a.nodes.filter(e=>!e.node);return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{children:[t.length>0&&v.jsx(iT,{kind:e,path:t.slice(0,-1)}),v.jsx(`h1`,{children:l||`–`})]}),v.jsx(Eb,{notes:s7(i,c),busy:i.isPlaceholderData}),a.totalCount===0&&a.complete&&v.jsx(`p`,{className:`quiet`,children:P(`emptyFolder`)}),u.length>0&&v.jsx(`ul`,{className:`folders`,children:u.map(({name:n,count:r})=>v.jsx(`li`,{children:v.jsxs($,{to:cl(e,[...t,n]),children:[v.jsx(ci,{size:15,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:n||`–`}),v.jsx(`small`,{children:r.toLocaleString(uo)})]})},n))}),v.jsx(fw,{nodes:o,problems:s,inFolder:!0}),v.jsx(nT,{left:a.totalCount-a.nodes.length,length:n,grow:r})]})}function iT({kind:e,path:t}){return v.jsxs(`p`,{className:`breadcrumbs`,children:[v.jsx($,{to:cl(e,[]),children:P(`tree ${e}`)}),t.map((n,r)=>v.jsxs(f.Fragment,{children:[` / `,v.jsx($,{to:cl(e,t.slice(0,r+1)),children:n||`–`})]},r))]})}function aT({text:e,number:t,estimated:n},r,i){let a=t===null?e:oT(t,r,i);return a===null?`–`:n?`~${a}`:a}function oT(e,t,n){switch(t){case`PERCENT`:return e.toLocaleString(n,{style:`percent`,maximumFractionDigits:1});case`SECONDS`:return e<10?`${e.toLocaleString(n,{maximumFractionDigits:2})}s`:x7(e*1e3);case`TIME`:return new Date(e*1e3).toLocaleString(n,{dateStyle:`medium`,timeStyle:`short`,hourCycle:`h23`});default:return e.toLocaleString(n,Math.abs(e)<1?{maximumSignificantDigits:2}:{maximumFractionDigits:2})}}function sT({columns:e,rows:t},n){let r=e=>(e?.text??e?.number??null)!==null;return e.map((e,t)=>({...e,index:t})).filter(({key:e,index:i})=>e===n||t.some(e=>r(e.cells[i])))}function cT(e,t,n){let r=n!==`TEXT`;return e.sort===t?e.descending===r?{sort:t,descending:!r}:{sort:``,descending:!1}:{sort:t,descending:r}}var lT=e=>e.__typename===`Column`?[e.dataStore.id]:e.__typename===`DataStore`?[e.id]:[];function uT(e,t){let n=[...new Set([...t,e].flatMap(lT))],r=n.length>1?n:[];return e.__typename===`Column`?{of:e.dataStore.id,selected:e.id,trail:r}:{of:e.id,trail:r}}var dT=e=>e.map(e=>{let[t=``,...n]=e.split(`=`);return{name:t,value:n.join(`=`)}});function fT({columns:e,rows:t}){let n=({text:t,number:n},r)=>n===null?t??``:e[r]?.type===`TIME`?new Date(n*1e3).toISOString():String(n),r=t=>e.filter((e,n)=>t.cells[n]?.estimated).map(e=>e.key);return[[`kind`,`namespace`,`name`,...e.map(e=>e.key),`estimated`,`reason`,`owners`,`path`],...t.map(e=>[e.kind,e.namespace??``,e.name,...e.cells.map(n),r(e).join(` `),e.reason,e.node?.owners.join(`, `)??``,e.path.map(e=>e.name+(`path`in e?`#`+e.path:``)).join(` → `)])]}var pT=e=>e.replaceAll(`-`,` `);function mT({options:e,kinds:t,children:n}){let r=x8(),[i,a]=f.useState(r.options.length>0),o=t.find(e=>e.name===r.kind);return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`fields`,children:[(t.length>1||r.kind)&&v.jsxs(`label`,{children:[P(`kind`),v.jsxs(`select`,{value:r.kind,onChange:e=>Q({kind:e.target.value}),children:[v.jsx(`option`,{value:``,children:P(`all`)}),r.kind&&!o&&v.jsx(`option`,{value:r.kind,children:pT(r.kind)}),t.map(e=>v.jsx(`option`,{value:e.name,children:pT(e.name)},e.name))]})]}),v.jsxs(`label`,{children:[P(`owner`),v.jsx(_T,{type:`search`,value:r.owner,placeholder:P(`all`),apply:e=>Q({owner:e})})]}),n]}),e.length>0&&v.jsxs(`details`,{className:`options`,open:i,onToggle:e=>a(e.currentTarget.open),children:[v.jsx(`summary`,{children:P(`options`)}),v.jsx(`div`,{className:`fields`,children:e.map(e=>v.jsx(gT,{option:e},e.name))})]}),o&&v.jsx(`p`,{className:`quiet`,children:o.description})]})}function hT(){let{tag:e}=x8(),t=ax()?.definitions.map(e=>e.name)??[];return t.length===0&&!e?null:v.jsxs(`label`,{children:[P(`tag`),v.jsxs(`select`,{value:e,onChange:e=>Q({tag:e.target.value}),children:[v.jsx(`option`,{value:``,children:P(`all`)}),[...new Set([...t,e])].filter(Boolean).map(e=>v.jsx(`option`,{children:e},e))]})]})}function gT({option:{name:e,description:t,choices:n,default:r}}){let{options:i}=x8(),a=dT(i).find(t=>t.name===e)?.value??r,o=t=>{let n=i.filter(t=>!t.startsWith(`${e}=`));Q({options:t===``||t===r?n:[...n,`${e}=${t}`]})};return v.jsxs(`label`,{title:t,children:[pT(e),n.length>0?v.jsx(`select`,{value:a,onChange:e=>o(e.target.value),children:n.map(e=>v.jsx(`option`,{children:e},e))}):v.jsx(_T,{type:`number`,min:0,value:a,apply:o})]})}function _T({value:e,apply:t,...n}){let[r,i]=f.useState(null),a=n=>{i(null),n.trim()!==e&&t(n.trim())};return v.jsx(`input`,{...n,value:r??e,onChange:e=>n.type===`search`&&e.target.value===``?a(``):i(e.target.value),onBlur:e=>a(e.target.value),onKeyDown:e=>e.key===`Enter`&&a(e.currentTarget.value)})}var vT=[`TABLE`,`VIEW`,`COLUMN`,`JOB`,`TOPIC`,`FILE`,`DASHBOARD`,`METRIC`,`PAGE`,`ENDPOINT`];function yT(){let e=x8(),t=e.find===`*`?``:e.find,n=m7(t),r=e.tag||n.tag,i={...n,...function(e,t){return e===`COLUMN`||e===`JOB`?{kinds:[e===`JOB`?`PROCESS`:e],type:null}:{kinds:e||!t?[`DATASTORE`,`PROCESS`]:null,type:e||null}}(e.kind||(n.type??``).toUpperCase(),n.text!==``||r!==null),owner:e.owner||n.owner,tag:r},[a,o]=tT([i,e.unhealthy],e.unhealthy?1e3:100),s=R(os,{...i,first:a},{keep:!0,refresh:e=>e?.search.indexing?3e3:0}),c=s.data?.search,[l,u]=dw(c?.nodes??[],e.unhealthy);nC(t,P(`searchResults`));let d=c?.nodes.filter(t=>!e.unhealthy||l.has(t.id))??[],f=s7(s,u);c?.indexing&&f.push({kind:`cut`,text:P(`indexing`)}),e.unhealthy&&c?.pageInfo.hasNextPage&&f.push({kind:`cut`,text:P(`checkedFirst`,a)});let p=s.isPlaceholderData||e.unhealthy&&u.isLoading,m=e.unhealthy?d.length:c?.totalCount??null;return v.jsxs(v.Fragment,{children:[v.jsx(`h1`,{children:P(`searchResults`)}),v.jsx(bT,{typed:t,found:c?.nodes.flatMap(e=>e.__typename===`DataStore`?e.storeKind:[])??[]}),v.jsx(Eb,{notes:f,busy:p}),!c&&(s.error?v.jsx(Tb,{error:s.error,retry:()=>void s.refetch()}):v.jsx(Cb,{})),c&&!p&&v.jsx(`p`,{className:`quiet`,role:`status`,children:m===null?P(`atLeastMatches`,d.length):P(`matches`,m)}),c&&c.similar.length>0&&v.jsx(`p`,{className:`warning`,children:P(`nearNames`)}),v.jsx(fw,{nodes:d.length>0?d:c?.similar??[],problems:l}),c?.pageInfo.hasNextPage&&v.jsx(nT,{left:c.totalCount&&c.totalCount-c.nodes.length,length:a,grow:o})]})}function bT({typed:e,found:t}){let n=x8();return v.jsxs(`div`,{className:`fields`,children:[v.jsxs(`label`,{children:[P(`words`),v.jsx(_T,{type:`search`,value:e,apply:e=>Q({find:e||`*`})})]}),v.jsxs(`label`,{children:[P(`kind`),v.jsxs(`select`,{value:n.kind,onChange:e=>Q({kind:e.target.value}),children:[v.jsx(`option`,{value:``,children:P(`all`)}),[...new Set([...vT,...t,n.kind])].filter(Boolean).map(e=>v.jsx(`option`,{value:e,children:e===`JOB`?P(`job`):po(e)},e))]})]}),v.jsxs(`label`,{children:[P(`owner`),v.jsx(_T,{type:`search`,value:n.owner,placeholder:P(`all`),apply:e=>Q({owner:e})})]}),v.jsxs(`label`,{children:[P(`tag`),v.jsx(_T,{type:`search`,value:n.tag,placeholder:P(`all`),apply:e=>Q({tag:e})})]}),v.jsxs(`label`,{children:[v.jsx(`input`,{type:`checkbox`,checked:n.unhealthy,onChange:e=>Q({unhealthy:e.target.checked})}),P(`onlyProblems`)]})]})}function xT({place:e}){return v.jsxs(`nav`,{className:`tree`,"aria-label":P(`browse`),onKeyDown:ST,children:[v.jsx(`button`,{className:`skip`,onClick:()=>document.querySelector(`article`)?.focus(),children:P(`skipTree`)}),v.jsx(`div`,{className:`kinds`,children:[`DATASTORE`,`PROCESS`].map(t=>v.jsx($,{to:cl(t,[]),"aria-current":t===e.kind,children:P(`tree ${t}`)},t))}),v.jsx(TT,{path:[],place:e},e.kind)]})}function ST(e){let t=e.target.closest(`.folder, .leaf`),n=[...e.currentTarget.querySelectorAll(`.folder, .leaf`)],r=t?.querySelector(`button`);if(!(e.altKey||e.metaKey||!e.key.startsWith(`Arrow`))){if(e.preventDefault(),e.key===`ArrowDown`||e.key===`ArrowUp`){let r=n[(t?n.indexOf(t):-1)+(e.key===`ArrowDown`?1:-1)];(r?.querySelector(`a`)??r)?.focus()}else r?.ariaExpanded===String(e.key===`ArrowLeft`)&&r.click()}}var CT=e=>e?.scrollIntoView({block:`nearest`}),wT=500;function TT({path:e,place:t}){let n=R(is,{kind:t.kind,path:e,first:wT},{refresh:e=>fl(e?.browse.doubts)}),{nodes:r=[],totalCount:i=0}=n.data?.browse??{},a=c7(),o=e=>[e-1,e+1].some(t=>r[t]?.node&&r[t].name===r[e].name);return v.jsxs(v.Fragment,{children:[(e.length===0||n.error)&&v.jsx(Eb,{notes:s7(n),busy:n.isLoading}),v.jsxs(`ul`,{children:[r.map(({name:n,count:r,node:s},c)=>s?v.jsx(`li`,{children:v.jsxs($,{className:`leaf`,to:{about:s.id},title:n,"aria-current":s.id===t.node&&`page`,ref:s.id===t.node?CT:void 0,children:[v.jsx(E5,{kind:s.__typename===`DataStore`?s.storeKind:`JOB`,size:14}),v.jsx(`span`,{children:n}),a&&o(c)&&v.jsx(`small`,{children:s.region})]})},s.id):v.jsx(ET,{path:[...e,n],count:r,place:t,alone:i===1},n)),i>r.length&&v.jsx(`li`,{children:v.jsx($,{className:`leaf`,to:cl(t.kind,e),children:P(`more`,i-r.length)})})]})]})}function ET({path:e,count:t,place:n,alone:r}){let i=ul(n.path,e),[a,o]=f.useState({open:i||r,onTheWay:i});a.onTheWay!==i&&o({open:a.open||i,onTheWay:i});let s=e.at(-1),c=e.length===1?xS(CS({platform:null,namespace:s})):void 0,l=a.open?cr:ur,u=i&&n.path.length===e.length&&!n.node;return v.jsxs(`li`,{children:[v.jsxs(`div`,{className:`folder`,children:[v.jsx(`button`,{"aria-expanded":a.open,"aria-label":s||`–`,onClick:()=>o({open:!a.open,onTheWay:i}),children:v.jsx(l,{size:14,"aria-hidden":`true`})}),v.jsxs($,{to:cl(n.kind,e),title:s,"aria-current":u&&`page`,ref:u?CT:void 0,children:[c?.name&&v.jsx(`b`,{children:c.name}),v.jsx(`span`,{children:(c?yl(s):s)||`–`}),v.jsx(`small`,{children:t.toLocaleString(uo)})]})]}),a.open&&v.jsx(TT,{path:e,place:n})]})}function eE(){let e=x8(),t=R(el,{of:{id:e.about}},{enabled:e.about!==``}),n=e.about?t.data?.node:void 0,r=n?.__typename===`Process`,i=R(sl,{of:{id:e.about}},{enabled:r}).data?.node?.facets?.task,a=r&&i?.file;f.useEffect(()=>{n?.__typename===`Column`?Q({about:n.dataStore.id,tab:`columns`,filter:n.path},!0):n&&p7(n)},[n]);let o=e.browse===`PROCESS`||o8(e.about)?`PROCESS`:`DATASTORE`,s=n?dl(n,typeof a==`string`?a:``):ll(e),c={kind:o,path:s,node:e.about};return v.jsxs(`main`,{className:`catalog`,children:[v.jsx(xT,{place:c}),v.jsx(`article`,{className:`pane`,tabIndex:-1,children:e.find?v.jsx(yT,{}):e.about?t.error&&!n?v.jsx(Tb,{error:t.error,retry:()=>void t.refetch()}):n===null?v.jsx(`p`,{className:`empty`,children:P(`notFound`)}):!n||n.__typename===`Column`?v.jsx(Cb,{}):v.jsxs(v.Fragment,{children:[v.jsx(Eb,{notes:s7(t)}),v.jsx(Sw,{node:n})]}):v.jsx(rT,{kind:o,path:s})},e.about||(e.find?`find`:e.folder.join(` `)))]})}var tE=matchMedia(`(prefers-color-scheme: dark)`);function nE(){try{return localStorage.getItem(`theme`)}catch{return null}}var rE=(e=nE()??(tE.matches?`dark`:`light`))=>{document.documentElement.dataset.theme=e};rE(),tE.addEventListener(`change`,()=>rE());function iE(){let e=document.documentElement.dataset.theme===`dark`?`light`:`dark`;rE(e);try{localStorage.setItem(`theme`,e)}catch{}}var aE=f.lazy(()=>_C(()=>import(`./platform-DHo-C1hz.js`).then(e=>({default:e.Platform})),__vite__mapDeps([0,1,2,3,4,5,6]),import.meta.url)),oE=f.lazy(()=>_C(()=>import(`./lineage-jqXNHPVE.js`).then(e=>({default:e.Lineage})),__vite__mapDeps([7,3,4,1,5,8,9]),import.meta.url)),sE=f.lazy(()=>_C(()=>import(`./affected-Kb_wZy45.js`).then(e=>({default:e.Affected})),__vite__mapDeps([10,11,9,8,1]),import.meta.url)),cE=f.lazy(()=>_C(()=>import(`./deadlines-BngUw2wL.js`).then(e=>({default:e.Deadlines})),[],import.meta.url)),lE=f.lazy(()=>_C(()=>import(`./reports-B7nTTu_f.js`).then(e=>({default:e.Reports})),__vite__mapDeps([12,9,6,4]),import.meta.url)),uE=f.lazy(()=>_C(()=>import(`./table-CWfir4-D.js`).then(e=>({default:e.LineageTable})),__vite__mapDeps([13,11,9,8,1]),import.meta.url)),dE=f.lazy(()=>_C(()=>import(`./incidents-KdikI_2U.js`).then(e=>({default:e.Incidents})),[],import.meta.url));function fE(e){return e.report?v.jsx(lE,{}):e.deadline?v.jsx(cE,{}):e.incidents?v.jsx(dE,{}):e.about||e.browse||e.find?v.jsx(eE,{}):e.of?e.table===`down`?v.jsx(sE,{}):e.table?v.jsx(uE,{}):v.jsx(oE,{}):null}var pE=[{name:`browse`,Icon:ii,open:()=>_8({browse:`DATASTORE`})},{name:`incidents`,Icon:la,open:()=>_8({incidents:!0})},{name:`deadlines`,Icon:Cn,open:()=>g8(`*`)},{name:`reports`,Icon:gr,open:()=>y8(`*`)}];function mE(){let e=x8(),t=[`of`,`about`].find(t=>e[t]&&!a8(e[t])),n=t?v.jsx(S8,{field:t,name:e[t],children:fE(e)}):fE(e);return v.jsxs(v.Fragment,{children:[v.jsxs(`header`,{children:[v.jsxs(`a`,{href:location.pathname,className:`logo`,onClick:e=>{!e.metaKey&&!e.ctrlKey&&(e.preventDefault(),b8())},children:[v.jsx(`svg`,{width:`20`,height:`20`,viewBox:`0 0 32 32`,"aria-hidden":`true`,children:v.jsx(`path`,{d:`M4 8c8 0 8 8 12 8s4-8 12-8M4 24c8 0 8-8 12-8s4 8 12 8`,fill:`none`,stroke:`currentColor`,strokeWidth:`3`,strokeLinecap:`round`})}),`headwater`]}),n&&v.jsx(g7,{}),v.jsx(`span`,{className:`space`}),v.jsx(v7,{}),pE.filter(({name:e})=>!0).map(({name:e,Icon:t,open:n})=>v.jsxs(`button`,{className:`to-section to-${e}`,onClick:n,"aria-label":P(e),children:[v.jsx(t,{size:16,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:P(e)})]},e)),v.jsx(`a`,{href:`graphiql`,className:`quiet`,children:P(`editor`)}),v.jsx(`select`,{value:uo,onChange:e=>function(e){localStorage.setItem(`language`,e),location.reload()}(e.target.value),"aria-label":P(`language`),children:Object.entries(lo).map(([e,t])=>v.jsx(`option`,{value:e,children:t},e))}),v.jsx(`span`,{className:`quiet zone`,title:P(`timesIn`,vo),children:vo.split(`/`).at(-1).replaceAll(`_`,` `)}),v.jsx(r8,{}),v.jsx(`button`,{onClick:iE,"aria-label":P(`theme`),title:P(`theme`),children:v.jsx(da,{size:16,"aria-hidden":`true`})}),v.jsx(vb,{})]}),v.jsx(t8,{resetOn:e,children:v.jsx(f.Suspense,{fallback:v.jsx(Cb,{}),children:n??v.jsx(aE,{})})})]})}document.fonts.load(`13px "Inter Variable"`).finally(()=>no.createRoot(document.getElementById(`page`)).render(v.jsx(f.StrictMode,{children:v.jsx(x,{client:lu,children:v.jsx(ix,{children:v.jsx(mE,{})})})})));export{w5 as $,go as $n,Sm as $t,mS as A,cl as An,Cb as At,r9 as B,Cc as Bn,C4 as Bt,tC as C,Tl as Cn,m8 as Ct,SS as D,yl as Dn,y8 as Dt,CS as E,bl as En,_8 as Et,d9 as F,lc as Fn,m6 as Ft,g7 as G,Cs as Gn,t1 as Gt,x7 as H,rl as Hn,n3 as Ht,u9 as I,hs as In,X as It,i7 as J,dc as Jn,ph as Jt,p7 as K,Ss as Kn,Th as Kt,l9 as L,el as Ln,y3 as Lt,oS as M,yc as Mn,wb as Mt,nS as N,gs as Nn,l6 as Nt,xS as O,Sl as On,x8 as Ot,g9 as P,uc as Pn,g6 as Pt,e7 as Q,nl as Qn,Cm as Qt,f9 as R,Sc as Rn,S3 as Rt,nC as S,ml as Sn,Q as St,wS as T,wl as Tn,h8 as Tt,w7 as U,_s as Un,b4 as Ut,$ as V,Tc as Vn,T4 as Vt,b7 as W,Ec as Wn,u0 as Wt,r7 as X,ic as Xn,ym as Xt,s7 as Y,tl as Yn,mh as Yt,E5 as Z,rc as Zn,xm as Zt,uC as _,hl as _n,l as _r,T8 as _t,sT as a,Sf as an,po as ar,Sx as at,iC as b,eu as bn,ex as bt,dT as c,_d as cn,xa as cr,mx as ct,tT as d,td as dn,M as dr,lx as dt,im as en,_o as er,x5 as et,lw as f,hu as fn,an as fr,vx as ft,_C as g,Cl as gn,s as gr,ax as gt,CC as h,R as hn,o as hr,px as ht,fT as i,np as in,P as ir,m5 as it,lS as j,vc as jn,Eb as jt,vS as k,pl as kn,Tb as kt,uT as l,pd as ln,gi as lr,ux as lt,tw as m,L as mn,d as mr,yx as mt,hT as n,vp as nn,ho as nr,y5 as nt,aT as o,uf as on,vo as or,xx as ot,iw as p,I as pn,_ as pr,cx as pt,c7 as q,ac as qn,dh as qt,pT as r,z as rn,uo as rr,v5 as rt,cT as s,Sd as sn,eo as sr,bx as st,mT as t,Sp as tn,mo as tr,b5 as tt,nT as u,md as un,Tr as ur,_x as ut,oC as v,El as vn,w8 as vt,eC as w,gl as wn,g8 as wt,aC as x,vl as xn,u8 as xt,rC as y,_l as yn,tx as yt,o9 as z,ps as zn,m3 as zt};